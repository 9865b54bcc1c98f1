import { expect, it } from 'vitest'

const sources = import.meta.glob<string>(['../../**/*.tsx', './theme.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
})
const sheets = Object.keys(import.meta.glob('../../../node_modules/@mantine/core/styles/*.css', { exhaustive: true }))

it('loads the styles of every component of Mantine that the page uses', () => {
  const used = Object.values(sources)
    .flatMap((source) => [...source.matchAll(/import \{([^}]*)\} from '@mantine\/core'/g)])
    .flatMap(([, names = '']) => names.split(',').map((name) => `/${name.trim()}.css`))
  const needed = [...new Set(used)].filter((name) => sheets.some((path) => path.endsWith(name)))
  expect(needed).toContain('/Button.css')
  expect(needed.filter((name) => sources['./theme.ts']?.includes(name) !== true)).toEqual([])
})
