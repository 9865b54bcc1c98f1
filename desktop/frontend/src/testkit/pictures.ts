import { onTestFinished, vi } from 'vitest'

/** Gives this test the decoder and the canvas that jsdom lacks. Every file becomes the same small picture. */
export function drawPictures(): void {
  const context = { fillRect: vi.fn(), drawImage: vi.fn() } as unknown as CanvasRenderingContext2D
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockImplementation((() => context) as never)
  vi.spyOn(HTMLCanvasElement.prototype, 'toDataURL').mockReturnValue('data:image/jpeg;base64,AAAA')
  globalThis.createImageBitmap = () => Promise.resolve({ width: 1, height: 1, close: vi.fn() })
  onTestFinished(() => {
    vi.restoreAllMocks()
    Reflect.deleteProperty(globalThis, 'createImageBitmap')
  })
}
