import { roadmapPaths } from './paths'

export const releaseAddress = (version: string) => `${roadmapPaths.release}?${new URLSearchParams({ version })}`
