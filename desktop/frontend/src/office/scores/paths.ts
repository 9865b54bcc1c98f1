export const scoresPaths = {
  scores: (...parts: string[]) => ['/scores', ...parts.map(encodeURIComponent)].join('/'),
}
