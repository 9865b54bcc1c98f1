import type { papersTexts } from './texts'

export default {
  papers: {
    title: 'One-page guides',
    hint: 'To print, in Vietnamese',
    for: 'For whom',
    officer: 'Officer',
    helper: 'The commune’s helper',
    province: 'Provincial admin',
    print: 'Print',
  },
} satisfies typeof papersTexts.vi
