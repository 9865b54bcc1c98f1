// The manual at the part about the open page, the shortcuts, and what the delivery statuses mean.
import { useState } from 'react'
import { useSeat } from '../base/api/seat'
import { useWords } from '../base/i18n'
import { Manual } from '../base/manual/Manual'
import { Dialog } from '../base/ui/Dialog'
import { useRoute } from '../base/ui/router'
import { TickMark, useTickHint, useTicks } from '../base/ui/Tick'
import { Tabs } from '../base/ui/Tabs'
import { useAtCentre } from '../feature/network/level'
import css from './shell.module.css'
import { topicOf } from './topics'
import { recordTexts } from '../feature/record/texts'
import { appTexts } from './texts'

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
  ['f', 'filter'],
  ['j  k  ↓  ↑', 'rows'],
  ['Enter', 'open'],
  ['x  Shift+x  a', 'select'],
  ['g', 'selected'],
  ['←  →', 'pages'],
  ['1  2  3', 'sections'],
  ['?', 'help'],
] as const

export function HelpDialog({ close }: { close: () => void }) {
  const { t } = useWords(appTexts)
  const topic = topicOf(useRoute(), useSeat(), useAtCentre())
  const [showsKeys, setShowsKeys] = useState(false)
  return (
    <Dialog onClose={close} title={t('app.help')} size="xl">
      <div>
        <Tabs
          name={t('app.help')}
          options={[false, true]}
          chosen={showsKeys}
          words={(isKeys) => t(isKeys ? 'help.title' : 'help.thisPage')}
          choose={setShowsKeys}
        />
      </div>
      {showsKeys ? <Shortcuts /> : <Manual topic={topic} />}
    </Dialog>
  )
}

function Shortcuts() {
  const { t } = useWords(appTexts, recordTexts)
  const hint = useTickHint()
  const ticks = useTicks()
  return (
    <>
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
    </>
  )
}
