// A short name for a text of any length.

/** Returns the text's length and its 32-bit FNV-1a hash. That tells a few texts apart, and keeps no secret. */
export function fingerprint(text: string): string {
  let hash = 0x81_1c_9d_c5
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01_00_01_93)
  return `${text.length}-${(hash >>> 0).toString(16)}`
}
