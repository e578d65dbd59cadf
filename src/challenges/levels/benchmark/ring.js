// A value travels once around a ring of the servers.
state = { posts: [] }
track('posts')

function storeAndForward({ post, origin }) {
  if (!state.posts.some(({ id }) => id === post.id)) state.posts.push(post)
  const ring = [me, ...peers].sort()
  const successor = ring[(ring.indexOf(me) + 1) % ring.length]
  if (successor !== origin) send(successor, 'post', { post, origin })
}
on('post', storeAndForward)

serve('broadcast', (request) => {
  storeAndForward({ post: request, origin: me })
  reply(request)
})

serve('read', (request) => reply(request, state.posts.map(({ value }) => value)))
