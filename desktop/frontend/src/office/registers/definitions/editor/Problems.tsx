import { useWords } from '../../../../base/i18n'
import css from './editor.module.css'
import type { DefinitionProblem } from './calls'

/** The reasons why the node refuses one part of a definition. */
export function Problems({ of }: { of: DefinitionProblem[] }) {
  const { label } = useWords()
  if (of.length === 0) return null
  return (
    <span className={css.problem} role="alert">
      {[...new Set(of.map(({ message }) => label(message)))].join(' ')}
    </span>
  )
}
