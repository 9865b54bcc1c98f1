// For which machines a USB drive is written. Of a province's many, only the likely ones show until she searches.
import { Button, Checkbox } from '@mantine/core'
import { useState } from 'react'
import { hasTyped } from '../../base/format/fold'
import { showCount } from '../../base/format/number'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { FilterInput } from '../../base/ui/FilterInput'
import { Card } from '../../base/ui/Page'
import { diagnosticsTexts } from '../../feature/doctor/texts'
import { provinceJoinFirstTexts } from '../../peers/joining/provincejoin/texts.first'
import type { StickReader } from './calls'
import css from './stick.module.css'
import { usbDriveTexts } from './texts'

type Props = {
  readers: StickReader[]
  /** Whether they are too many to list. */
  many: boolean
  to: string[]
  /** The machines that she has ticked or unticked herself. They stay in sight. */
  marked: Record<string, boolean>
  mark: (device: string, on: boolean) => void
}

export function Readers({ readers, many, to, marked, mark }: Props) {
  const { t, language } = useWords(diagnosticsTexts, provinceJoinFirstTexts, usbDriveTexts)
  const [words, setWords] = useState('')
  const [all, setAll] = useState(false)
  const searches = words.trim() !== ''
  const isLikely = ({ device, uses_drives: uses }: StickReader) => uses || to.includes(device) || device in marked
  const shown = readers.filter((reader) => (searches ? hasTyped(reader.name, words) : all || !many || isLikely(reader)))
  if (many) shown.sort((a, b) => Number(a.role === 'laptop') - Number(b.role === 'laptop'))
  const empty = readers.length === 0 ? 'nobody' : searches ? 'noMatch' : 'noneLikely'
  return (
    <Card
      title={t('stick.for')}
      role="group"
      aria-label={t('stick.for')}
      aside={many && <FilterInput label={t('stick.find')} value={words} onChange={setWords} />}
    >
      {shown.length === 0 && <p className={css.quiet}>{t(`stick.${empty}`)}</p>}
      <div className={css.choices}>
        {shown.map((reader) => (
          <Checkbox
            key={reader.device}
            label={reader.name}
            checked={to.includes(reader.device)}
            disabled={!reader.key}
            onChange={(event) => mark(reader.device, event.currentTarget.checked)}
            description={dotted(
              reader.connected ? t('line.connected') : t('line.down'),
              many && reader.uses_drives && t('stick.usesDrives'),
              !reader.key && t('stick.readerNoKey'),
              reader.carried > 0 && t('stick.carried', { n: showCount(reader.carried, language) }),
            )}
          />
        ))}
      </div>
      {!searches && shown.length < readers.length && (
        <div>
          <Button variant="subtle" onClick={() => setAll(true)}>
            {t('stick.showAll', { n: readers.length })}
          </Button>
        </div>
      )}
    </Card>
  )
}
