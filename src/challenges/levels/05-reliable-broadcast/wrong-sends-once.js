// The server that receives a broadcast sends it to all its
// peers once. What if that message is lost?
disk = { known: {} }
track('known')

serve('broadcast', (request) => {
  disk.known[request.id] = request
  send(peers, 'news', { news: request })
  reply(request)
})

on('news', ({ news }) => {
  disk.known[news.id] = news
})

serve('read', (request) =>
  reply(
    request,
    Object.values(disk.known).map((each) => each.value),
  ),
)
