import { expect, it, vi } from 'vitest'
import { readLines } from './sheets'

const inBytes = (text: string) =>
  new ReadableStream<Uint8Array>({
    start(controller) {
      for (const byte of new TextEncoder().encode(text)) controller.enqueue(Uint8Array.of(byte))
      controller.close()
    },
  })

const begun = '{"alive":true}\n{"line":{"done":1,"total":2}}\n{"line":{"data":"YWJj"}}\n'

it('puts a file together however its lines arrive', async () => {
  const onProgress = vi.fn()
  const { result, file } = await readLines(inBytes(`${begun}{"result":"đủ"}\n`), onProgress)
  expect([result, file.size, onProgress.mock.calls]).toEqual(['đủ', 3, [[{ done: 1, total: 2 }]]])
})

it('gives no file when the node fails or is gone midway', async () => {
  await expect(readLines(inBytes(begun), vi.fn())).rejects.toMatchObject({ code: 'unreachable' })
  await expect(
    readLines(inBytes(`${begun}{"problem":{"status":422,"detail":"hỏng"}}\n`), vi.fn()),
  ).rejects.toMatchObject({ detail: 'hỏng' })
})
