// The shortcuts and what the ticks mean.
import { useWords } from '../base/i18n'
import { Dialog } from '../base/ui/Dialog'
import { TickMark, useTickHint, useTicks } from '../base/ui/Tick'
import css from './shell.module.css'

const keys = [
  ['/', 'search'],
  ['n', 'new'],
  ['e', 'edit'],
  ['h', 'history'],
  ['Delete', 'remove'],
  ['i', 'inbox'],
  ['Ctrl+Enter', 'save'],
  ['F2', 'accents'],
  ['Shift+F3', 'capitals'],
  ['F4', 'papers'],
  ['Esc', 'cancel'],
  ['j  k  ↓  ↑', 'rows'],
  ['Enter', 'open'],
  ['x  Shift+x  a', 'select'],
  ['g', 'selected'],
  ['←  →', 'pages'],
  ['1  2  3', 'sections'],
  ['?', 'help'],
] as const

export function HelpDialog({ opened, close }: { opened: boolean; close: () => void }) {
  const { t } = useWords()
  const hint = useTickHint()
  const ticks = useTicks()
  return (
    <Dialog opened={opened} onClose={close} title={t('help.title')} size="lg">
      <dl className={css.help}>
        {keys.map(([key, name]) => (
          <div key={name}>
            <dt>
              {key.split('  ').map((one) => (
                <kbd key={one}>{one}</kbd>
              ))}
            </dt>
            <dd>{t(`help.${name}`)}</dd>
          </div>
        ))}
      </dl>
      <p className={css.helpNote}>{t('help.notTyping')}</p>
      <h3 className={css.helpHead}>{t('help.ticks')}</h3>
      <dl className={css.help}>
        {ticks.map((tick) => (
          <div key={tick}>
            <dt>
              <TickMark tick={tick} />
            </dt>
            <dd>{hint(tick)}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  )
}
