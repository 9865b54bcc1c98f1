// An officer picks a known disaster or starts her own. A province asks communes about it.
import { NativeSelect, Radio, Stack } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useSendOnce } from '../../base/api/idempotency'
import { useApi } from '../../base/api/queries'
import { readMoment, showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { DateField } from '../../base/ui/DateField'
import { FormDialog } from '../../base/ui/Form'
import { navigate } from '../../base/ui/router'
import { CommunePicker } from '../../feature/network/CommunePicker'
import { useKnownDisasters } from './queries'
import { type DisasterKind, reportsCalls } from './calls'
import { reportsPaths } from './paths'
import { reportsTexts } from './texts'

const kinds = Object.keys(reportsTexts.vi.reports.storm.kinds) as DisasterKind[]
const recentMs = 30 * 24 * 3600_000

export function BeginDisaster({ now, province, close }: { now: number; province: boolean; close: () => void }) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const once = useSendOnce()
  const known = useKnownDisasters().filter(({ due_ms: due, began_ms: began = 0 }) => due > 0 || began > now - recentMs)
  const [choice, setChoice] = useState('')
  const [asked, setAsked] = useState(false)
  const [kind, setKind] = useState<DisasterKind>('other')
  const [typed, setTyped] = useState(showMoment(now))
  const [communes, setCommunes] = useState<string[]>([])
  const picked = known.find(({ id }) => id === choice)
  const isNew = choice === 'new' || known.length === 0
  const began = picked ? new Date(picked.began_ms ?? 0).toISOString() : readMoment(typed, 'moment', now)
  const begin = useMutation({
    mutationFn: (at: string) => {
      const body = { began: at, kind: picked ? ('other' as const) : kind, communes }
      return once(body, (key) => api.beginDisaster(body, key))
    },
    onSuccess: ({ id }) => navigate(reportsPaths.report(id)),
  })
  const submit = () => {
    if (!picked && !isNew) setAsked(true)
    else if (picked && !province) navigate(reportsPaths.report(picked.id))
    else if (began !== null) begin.mutate(began)
  }
  return (
    <FormDialog
      title={t('reports.disaster')}
      onClose={close}
      mutation={begin}
      submitLabel={t(province ? 'reports.requestDo' : picked ? 'reports.storm.open' : 'reports.begin')}
      onSubmit={submit}
    >
      {known.length > 0 && (
        <Radio.Group
          label={t('reports.storm.which')}
          value={choice}
          onChange={setChoice}
          error={asked && choice === '' && t('reports.storm.choose')}
        >
          <Stack gap="xs" my="xs">
            {known.map(({ id, title }) => (
              <Radio key={id} value={id} label={title} data-autofocus />
            ))}
            <Radio value="new" label={t('reports.storm.another')} />
          </Stack>
        </Radio.Group>
      )}
      {isNew && (
        <>
          <NativeSelect
            label={t('reports.storm.kind')}
            data={kinds.map((value) => ({ value, label: t(`reports.storm.kinds.${value}`) }))}
            value={kind}
            onChange={(event) => setKind(event.currentTarget.value as DisasterKind)}
            data-autofocus
          />
          <DateField
            kind="moment"
            label={t('reports.began')}
            typed={typed}
            onType={setTyped}
            error={began === null && t('reports.needMoment')}
          />
          <p>{t('reports.disasterHint')}</p>
        </>
      )}
      {province && <CommunePicker value={communes} onChange={setCommunes} />}
    </FormDialog>
  )
}
