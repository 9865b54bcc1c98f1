// The menu of a record's further actions. It shows the usual ones, and the rare ones on request.
// A single action needs no menu, and is a button, unless it destroys something.
import { Button, Menu } from '@mantine/core'
import { useState } from 'react'
import { useWords } from '../i18n'
import { Icon } from './icons'

export type Action = { label: string; run: () => void; move?: string; destroys?: true }

/** How many entries the menu shows at first, with the one that opens the rest. */
const mostAtFirst = 6

export function MoreMenu({ actions }: { actions: Action[] }) {
  const { t } = useWords()
  const [whole, setWhole] = useState(false)
  const [first] = actions
  if (first === undefined) return null
  // It may take the place of a button that has just been pressed, so it ignores the second half of a double click.
  if (actions.length === 1 && !first.destroys)
    return (
      <Button variant="default" data-move={first.move} onClick={({ detail }) => detail <= 1 && first.run()}>
        {first.label}
      </Button>
    )
  const folds = actions.length > mostAtFirst
  const usual = folds ? actions.slice(0, mostAtFirst - 1) : actions
  const rare = actions.slice(usual.length)
  const item = ({ label, run, move, destroys }: Action) => (
    <Menu.Item key={label} data-move={move} {...(destroys && { c: 'var(--bad)' })} onClick={run}>
      {label}
    </Menu.Item>
  )
  return (
    <Menu position="bottom-end" onClose={() => setWhole(false)}>
      <Menu.Target>
        <Button variant="default" rightSection={<Icon name="down" size={12} />} data-more-steps>
          {t('dossier.more')}
        </Button>
      </Menu.Target>
      <Menu.Dropdown>
        {usual.map(item)}
        {folds && (
          <Menu.Item
            closeMenuOnClick={false}
            aria-expanded={whole}
            data-rare-steps
            c="var(--ink-soft)"
            rightSection={<Icon name={whole ? 'up' : 'down'} size={12} />}
            onClick={() => setWhole(!whole)}
          >
            {t('dossier.rare', { n: rare.length })}
          </Menu.Item>
        )}
        {whole && rare.map(item)}
      </Menu.Dropdown>
    </Menu>
  )
}
