// Each server reserves blocks of counter values on disk, and uses its own residue class of numbers.
const BLOCK_SIZE = 10

disk = { reserved: 0 }
state = { next: 0 }

on('start', () => {
  state.next = disk.reserved
})

serve('generate', (request) => {
  if (state.next === disk.reserved) disk.reserved += BLOCK_SIZE
  const servers = [me, ...peers].sort()
  reply(request, state.next++ * servers.length + servers.indexOf(me))
})
