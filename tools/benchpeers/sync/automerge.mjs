// Automerge's own sync protocol over TCP: each message behind its length (4 bytes). One
// document in memory has all records; what each end remembers of the other is kept as the
// library keeps it. Words are values (ImmutableString), not texts that two can type into,
// which cost more.
import net from 'node:net'
import * as A from '@automerge/automerge'

export async function end({ role, host, port }) {
  let doc = A.init({ actor: role === 'box' ? '01'.repeat(16) : '02'.repeat(16) })
  let state = A.initSyncState(), socket, told = () => {}

  const say = () => {
    const [next, message] = A.generateSyncMessage(doc, state)
    state = next
    if (message) socket.write(frame(message))
  }
  const hear = (message) => {
    [doc, state] = A.receiveSyncMessage(doc, state, message)
    say()
    told()
  }
  // A connection begins with what is remembered of the other end. The box speaks first: if
  // both did, what is new would be sent twice.
  const begin = (s) => {
    socket = s.setNoDelay(true)
    s.on('data', frames(hear))
    state = A.decodeSyncState(A.encodeSyncState(state))
    if (role === 'box') say()
  }
  const same = () => state.theirHeads && A.getHeads(doc).join() === state.theirHeads.join()
  const until = (holds) => new Promise((resolve) => {
    told = () => { if (holds()) { told = () => {}; resolve() } }
    told()
  })

  if (role === 'province') {
    const server = net.createServer((s) => { s.on('error', () => s.destroy()); begin(s) })
    await new Promise((resolve) => server.listen(port, host, resolve))
  }
  const meet = async () => {
    const s = net.connect({ host, port })
    await new Promise((resolve, reject) => { s.once('connect', resolve); s.once('error', reject) })
    begin(s)
    await until(same)
  }
  return {
    meet,
    stand: () => {},
    arrived: () => until(same),
    part: async () => { socket?.destroy() },
    async save(id, values) {
      doc = A.change(doc, (d) => {
        // An assignment's own value is the plain object, not the document's.
        d.records ??= {}
        d.records[id] ??= {}
        for (const [field, value] of Object.entries(values)) d.records[id][field] = asValue(value)
      })
      if (socket && !socket.destroyed) say()
    },
    async records() {
      return JSON.parse(JSON.stringify(A.toJS(doc).records ?? {}, (_, v) => A.isImmutableString(v) ? v.val : v))
    },
  }
}

const asValue = (v) => typeof v === 'string' ? new A.ImmutableString(v) : Array.isArray(v) ? v.map(asValue) : v

function frame(message) {
  const head = Buffer.alloc(4)
  head.writeUInt32BE(message.length)
  return Buffer.concat([head, message])
}

// frames cuts what comes into messages.
function frames(hear) {
  const head = 4
  let parts = [], have = 0
  return (part) => {
    parts.push(part)
    have += part.length
    for (;;) {
      if (have < head) return
      if (parts[0].length < head) parts = [Buffer.concat(parts)]
      const length = head + parts[0].readUInt32BE(0)
      if (have < length) return
      const all = Buffer.concat(parts)
      parts = [all.subarray(length)]
      have -= length
      hear(all.subarray(head, length))
    }
  }
}
