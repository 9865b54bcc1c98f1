/**
 * Draws a picture file upright on white. `scaleOf` gets its longer and its shorter side, and can only make it smaller.
 * Returns null if the browser can't decode it.
 */
export async function drawPicture(
  file: Blob,
  scaleOf: (longer: number, shorter: number) => number,
): Promise<HTMLCanvasElement | null> {
  const bitmap = await createImageBitmap(file).catch(() => null)
  const canvas = document.createElement('canvas')
  const context = canvas.getContext('2d')
  if (bitmap === null || context === null) return null
  const { width, height } = bitmap
  const scale = Math.min(1, scaleOf(Math.max(width, height), Math.min(width, height)))
  canvas.width = Math.max(1, Math.round(width * scale))
  canvas.height = Math.max(1, Math.round(height * scale))
  context.fillStyle = 'white'
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.imageSmoothingQuality = 'high'
  context.drawImage(bitmap, 0, 0, canvas.width, canvas.height)
  bitmap.close()
  return canvas
}
