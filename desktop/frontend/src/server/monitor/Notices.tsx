// Works and storms that the administrator knows of. While one lasts, its offices raise no alarm.
import { Button, NativeSelect, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useSendOnce } from '../../base/api/idempotency'
import { useApi } from '../../base/api/queries'
import type { Office } from '../../base/api/types'
import { useKeptDraft } from '../../base/drafts/useKeptDraft'
import { readMoment, showMoment, showSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { DateField } from '../../base/ui/DateField'
import { FormDialog } from '../../base/ui/Form'
import { ManyChoices } from '../../base/ui/ManyChoices'
import { Facts } from './Facts'
import css from './offices.module.css'
import { useChange } from './useOffices'
import { namesText, nearText, supplies } from './words'
import { type ProvinceOffices, type Notice, watchCalls } from './calls'
import { watchTexts } from './texts'

const kinds = ['power', 'line', 'storm', 'works'] as const

/** A notice as it is typed. */
type Draft = Omit<Notice, 'from_ms' | 'until_ms'> & { from: string; until: string }

const draftOf = ({ from_ms: from, until_ms: until, ...rest }: Notice): Draft => ({
  ...rest,
  from: showMoment(from),
  until: until === 0 ? '' : showMoment(until),
})

export function Announce({ province }: { province: ProvinceOffices }) {
  const { t } = useWords(watchTexts)
  const { offices, now_ms: now } = province
  const [opened, setOpened] = useState<Draft | null>(null)
  const open = () => setOpened(draftOf({ kind: 'power', text: '', from_ms: now, until_ms: 0, communes: [] }))
  return (
    <>
      <Button variant="default" onClick={open}>
        {t('watch.announce')}
      </Button>
      {opened !== null && <NoticeForm first={opened} offices={offices} now={now} close={() => setOpened(null)} />}
    </>
  )
}

/** The notices that last, or that still explain a silence. */
export function Notices({ province }: { province: ProvinceOffices }) {
  const { t } = useWords(watchTexts)
  const { notices, offices, silences, now_ms: now } = province
  const [opened, setOpened] = useState<Draft | null>(null)
  const facts = notices
    .filter(
      ({ id, until_ms }) => until_ms > now || silences.some(({ cause, name }) => cause === 'notice' && name === id),
    )
    .map((notice) => {
      const where = offices.filter(({ code }) => notice.communes.includes(code))
      return {
        id: notice.id,
        name: `${t(`watch.kind.${notice.kind}`)}: ${namesText(where, t)}`,
        value: `${nearText(notice.from_ms, now)} – ${showSince(notice.until_ms, now)}`,
        open: () => setOpened(draftOf(notice)),
      }
    })
  return (
    <>
      <Facts title={t('watch.notices')} facts={facts} />
      {opened !== null && <NoticeForm first={opened} offices={offices} now={now} close={() => setOpened(null)} />}
    </>
  )
}

type FormProps = {
  first: Draft
  offices: Office[]
  now: number
  close: () => void
}

function NoticeForm({ first, offices, now, close }: FormProps) {
  const { t } = useWords(watchTexts)
  const api = useApi(watchCalls)
  const once = useSendOnce()
  const [tried, setTried] = useState(false)
  const save = useChange((body: Notice) => once(body, (key) => api.announce(body, key)))
  const withdraw = useChange(api.withdrawNotice)
  const [draft, setDraft, kept] = useKeptDraft(first, {
    name: `notice.${first.id ?? 'new'}`,
    title: t('watch.announce'),
  })
  const done = {
    onSuccess: () => {
      kept.saved()
      close()
    },
  }
  const set = (part: Partial<Draft>) => setDraft({ ...draft, ...part })
  const { from, until, ...rest } = draft
  const msOf = (typed: string, kind: 'moment' | 'deadline') => Date.parse(readMoment(typed, kind, now) ?? '')
  const notice = { ...rest, from_ms: msOf(from, 'moment'), until_ms: msOf(until, 'deadline') }
  const unread = (ms: number) => tried && Number.isNaN(ms) && t('watch.badMoment')
  const submit = () => {
    setTried(true)
    if (!Number.isNaN(notice.from_ms + notice.until_ms)) save.mutate(notice, done)
  }
  const choices = [
    ...offices.map((office) => ({ value: office.code, label: office.name, all: [office] })),
    ...(['feeder', 'line'] as const).flatMap((by) =>
      supplies(offices, by).map((name) => ({
        value: `${by}/${name}`,
        label: `${t(`watch.${by}`)}: ${name}`,
        all: offices.filter(({ site }) => site[by] === name),
      })),
    ),
    { value: 'all', label: t('watch.wholeProvince'), all: offices },
  ]
  const choose = (values: string[]) =>
    set({
      communes: [
        ...new Set(
          choices.filter(({ value }) => values.includes(value)).flatMap(({ all }) => all.map(({ code }) => code)),
        ),
      ],
    })
  const remove = draft.id !== undefined && (
    <Button variant="default" loading={withdraw.isPending} onClick={() => withdraw.mutate(draft.id ?? '', done)}>
      {t('watch.withdraw')}
    </Button>
  )
  return (
    <FormDialog
      title={t('watch.notices')}
      onClose={close}
      draft={kept}
      busy={save.isPending}
      error={save.error ?? withdraw.error}
      actions={remove}
      onSubmit={submit}
    >
      <p className={css.soft}>{t('watch.noticeHint')}</p>
      <NativeSelect
        label={t('watch.what')}
        data={kinds.map((value) => ({ value, label: t(`watch.kind.${value}`) }))}
        value={draft.kind}
        onChange={(e) => set({ kind: e.currentTarget.value as Notice['kind'] })}
        data-autofocus
      />
      <ManyChoices
        label={t('watch.where')}
        description={t('watch.whereHint')}
        data={choices}
        value={draft.communes}
        onChange={choose}
        hidePickedOptions
        openOnFocus={false}
      />
      <DateField
        kind="moment"
        label={t('offices.from')}
        typed={from}
        onType={(typed) => set({ from: typed })}
        error={unread(notice.from_ms)}
      />
      <DateField
        kind="deadline"
        label={t('offices.to')}
        typed={until}
        onType={(typed) => set({ until: typed })}
        error={unread(notice.until_ms)}
      />
      <TextInput
        label={t('watch.text')}
        maxLength={200}
        value={draft.text}
        onChange={(e) => set({ text: e.currentTarget.value })}
      />
    </FormDialog>
  )
}
