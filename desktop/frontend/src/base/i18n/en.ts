// All that is English. Import it only with `import()`, so that it loads when English is chosen.
import type { Tree } from './level'

export { default as procedures } from '../../../../../node/packs/procedures/data/english.json'

export const texts = Object.values(import.meta.glob<Tree>('/src/**/texts.en.ts', { eager: true, import: 'default' }))
