// A machine's monthly allowance of mobile data: what is used, what waits, and the form that sets it.
import { Button, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useApi, useRights, useWrite } from '../../base/api/queries'
import { showBytes, showCount } from '../../base/format/number'
import { showDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { useAllowance } from './useAllowance'
import { type Allowance, allowanceCalls } from './calls'
import { allowanceTexts } from './texts'

const megabyte = 1024 * 1024
const maxMegabytes = 1_000_000
const maxCounted = 1000

/** Only a machine that calls the province itself is offered an allowance. */
export function AllowanceCard({ callsProvince }: { callsProvince: boolean }) {
  const { t } = useWords(allowanceTexts)
  const { may } = useRights()
  const [editing, setEditing] = useState(false)
  const { data, error } = useAllowance()
  if (data === undefined) return error !== null && <ProblemNote error={error} />
  const isSet = data.limit_mb > 0
  const maySet = may('manage') && (isSet || callsProvince)
  if (!isSet && !maySet && !data.main_low) return null
  const edit = (
    <Button size="compact-sm" variant="default" onClick={() => setEditing(true)}>
      {t('allowance.set')}…
    </Button>
  )
  return (
    <Card title={t('allowance.title')} aside={maySet && edit}>
      {data.main_low && <Note tone="wait">{t('allowance.mainLow')}</Note>}
      {isSet ? <Usage allowance={data} /> : maySet && <p>{t('allowance.none')}</p>}
      {editing && <AllowanceForm stored={data} close={() => setEditing(false)} />}
    </Card>
  )
}

function Usage({ allowance: { limit_mb, used_bytes, renews_ms, low, backlog } }: { allowance: Allowance }) {
  const { t, language } = useWords(allowanceTexts)
  const day = showDay(renews_ms)
  const count = (n: number) => showCount(n, language) + (n >= maxCounted ? '+' : '')
  const tone = used_bytes >= limit_mb * megabyte ? 'bad' : low ? 'wait' : 'accent'
  const used = t('allowance.used', { used: showBytes(used_bytes, language), limit: showCount(limit_mb, language), day })
  return (
    <>
      <p>{used}</p>
      <progress
        value={used_bytes}
        max={limit_mb * megabyte}
        aria-label={used}
        style={{ width: '100%', accentColor: `var(--${tone})` }}
      />
      {low && <Note tone="wait">{t('allowance.low', { day })}</Note>}
      {backlog.uploads > 0 && (
        <p>{t('allowance.uploads', { n: count(backlog.uploads), size: showBytes(backlog.upload_bytes, language) })}</p>
      )}
      {backlog.downloads > 0 && <p>{t('allowance.downloads', { n: count(backlog.downloads) })}</p>}
      {low && backlog.downloads > 0 && <p>{t('allowance.roundTrip')}</p>}
      {backlog.update && <p>{t('allowance.update')}</p>}
    </>
  )
}

function AllowanceForm({ stored, close }: { stored: Allowance; close: () => void }) {
  const { t, language } = useWords(allowanceTexts)
  const save = useWrite(['node'], useApi(allowanceCalls).setAllowance, { onSuccess: close })
  const [typed, setTyped] = useState({
    limit: String(stored.limit_mb || ''),
    day: String(stored.renewal_day),
    used: '',
  })
  const [tried, setTried] = useState(false)
  const ranges = { limit: [1, maxMegabytes], day: [1, 28], used: [0, maxMegabytes] } as const
  const names = ['limit', 'day', 'used'] as const
  const fault = (name: keyof typeof typed) => {
    const [min, max] = ranges[name]
    const text = typed[name].trim()
    const fits = text === '' ? name !== 'day' : /^\d+$/.test(text) && Number(text) >= min && Number(text) <= max
    return !fits && t('allowance.range', { min, max })
  }
  const submit = () => {
    setTried(true)
    if (names.some(fault)) return
    const correction = typed.used.trim() !== '' && { used_mb: Number(typed.used) }
    save.mutate({ limit_mb: Number(typed.limit), renewal_day: Number(typed.day), ...correction })
  }
  return (
    <FormDialog title={t('allowance.title')} mutation={save} onSubmit={submit} onClose={close}>
      <p>{t('allowance.about')}</p>
      {names.map((name) => (
        <TextInput
          key={name}
          label={t(`allowance.fields.${name}`)}
          description={t(`allowance.hints.${name}`)}
          inputMode="numeric"
          value={typed[name]}
          error={tried && fault(name)}
          onChange={(event) => setTyped({ ...typed, [name]: event.currentTarget.value })}
        />
      ))}
      {stored.limit_mb > 0 && typed.limit.trim() === '' && (
        <Note tone="wait" alert>
          {t('allowance.forgets', { used: showBytes(stored.used_bytes, language) })}
        </Note>
      )}
    </FormDialog>
  )
}
