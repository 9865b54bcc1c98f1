// A titled list of names with a figure each. Without rows it draws nothing.
import type { ReactNode } from 'react'
import { Card } from '../../base/ui/Page'
import { Link } from '../../base/ui/router'
import css from './offices.module.css'

export type Fact = { id?: string | undefined; name: string; value: string } & ({ to: string } | { open: () => void })

export function Facts({ title, aside, facts }: { title: string; aside?: ReactNode; facts: Fact[] }) {
  if (facts.length === 0) return null
  return (
    <Card flush title={title} aside={aside}>
      <ul className={css.facts}>
        {facts.map((fact) => {
          const words = (
            <>
              <span>{fact.name}</span> <span className={css.soft}>{fact.value}</span>
            </>
          )
          return (
            <li key={fact.id ?? fact.name}>
              {'to' in fact ? (
                <Link to={fact.to}>{words}</Link>
              ) : (
                <button type="button" onClick={fact.open}>
                  {words}
                </button>
              )}
            </li>
          )
        })}
      </ul>
    </Card>
  )
}
