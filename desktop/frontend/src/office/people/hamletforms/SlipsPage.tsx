// The hamlets' QR slips: printing one, choosing its forms, replacing and withdrawing it.
import { Checkbox, Stack } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Chip } from '../../../base/ui/Chip'
import { FormDialog } from '../../../base/ui/Form'
import { MoreMenu } from '../../../base/ui/MoreMenu'
import { Note } from '../../../base/ui/Note'
import { Page } from '../../../base/ui/Page'
import { printHtml } from '../../../base/ui/print'
import { Link, paths } from '../../../base/ui/router'
import { Table, type Column } from '../../../base/ui/Table'
import { hamletFormsCalls, type HamletSlip, type HamletSlips, type NewSlip } from './calls'
import css from './hamletforms.module.css'
import { hamletFormsPaths } from './paths'
import { hamletFormsKey } from './queries'
import { hamletFormsTexts } from './texts'
import { hamletFormsFirstTexts } from './texts.first'

/** A slip, or a hamlet that has none in use. */
type Row = { hamlet: string; name: string; slip?: HamletSlip | undefined }

type Step = Row & { does: 'print' | 'replace' | 'change' | 'withdraw' }

function rowsOf(schema: Schema, slips: HamletSlip[]): Row[] {
  const items = schema.code_lists.Thon?.items ?? []
  // A slip of a hamlet that was merged or deleted still works, so it must stay in sight.
  return [...new Set([...items.map(({ code }) => code), ...slips.map(({ hamlet }) => hamlet)])].flatMap((hamlet) => {
    const item = items.find(({ code }) => code === hamlet)
    const row = { hamlet, name: item?.label.vi ?? hamlet }
    const own = slips.filter((slip) => slip.hamlet === hamlet)
    const lacks = item && !item.ended && !item.successor && own.every(({ withdrawn }) => withdrawn)
    return [...(lacks ? [row] : []), ...own.map((slip) => ({ ...row, slip }))]
  })
}

export function SlipsPage({ schema }: { schema: Schema }) {
  const { t } = useWords(hamletFormsTexts, hamletFormsFirstTexts)
  const query = useQuery({ queryKey: [...hamletFormsKey, 'slips'], queryFn: useApi(hamletFormsCalls).hamletSlips })
  const [step, setStep] = useState<Step | null>(null)
  const actions = (row: Row, printing: boolean) => {
    const action = (does: Step['does'], label = t(`hamletSlips.${does}`)) => ({
      label,
      run: () => setStep({ ...row, does }),
    })
    if (row.slip === undefined) return printing ? [action('print')] : []
    const others = printing ? [action('replace'), action('print', t('hamletSlips.another'))] : []
    return row.slip.withdrawn ? [] : [action('change'), ...others, { ...action('withdraw'), destroys: true as const }]
  }
  const columns = ({ forms, phones_on: on }: HamletSlips): Column<Row>[] => [
    { id: 'hamlet', header: t('inbound.hamlet'), value: ({ name }) => name },
    {
      id: 'forms',
      header: t('hamletSlips.forms'),
      value: ({ slip }) => forms.flatMap(({ id, title }) => (slip?.forms.includes(id) ? title : [])).join(', '),
    },
    {
      id: 'printed',
      header: t('hamletSlips.printed'),
      kind: 'moment',
      width: 'fit',
      value: ({ slip }) => slip?.printed_ms,
    },
    { id: 'state', header: t('hamletSlips.state'), kind: 'badge', cell: ({ slip }) => <State slip={slip} on={on} /> },
    { id: 'actions', header: '', kind: 'actions', cell: (row) => <MoreMenu actions={actions(row, on)} /> },
  ]
  const title = t('hamletSlips.title')
  return (
    <Page title={title} back={{ to: hamletFormsPaths.forms, label: t('hamletForms.title') }} query={query}>
      {(data) => (
        <>
          {!data.phones_on && <Note tone="wait">{t('hamletSlips.off')}</Note>}
          <Table
            label={title}
            columns={columns(data)}
            rows={rowsOf(schema, data.slips)}
            rowKey={({ hamlet, slip }) => slip?.id ?? hamlet}
            empty={<Link to={paths.list('hamlets')}>{t('hamletSlips.noHamlets')}</Link>}
          />
          {step && <StepDialog step={step} all={data} close={() => setStep(null)} />}
        </>
      )}
    </Page>
  )
}

function State({ slip, on }: { slip: HamletSlip | undefined; on: boolean }) {
  const { t } = useWords(hamletFormsTexts)
  if (slip === undefined) return <span className={css.quiet}>{t('hamletSlips.none')}</span>
  if (slip.withdrawn) return <Chip tone="bad">{t('hamletSlips.withdrawing')}</Chip>
  if (!slip.at_province) return <Chip tone="wait">{t('hamletSlips.unsent')}</Chip>
  return on ? <Chip tone="ok">{t('hamletSlips.works')}</Chip> : <Chip tone="plain">{t('hamletSlips.paused')}</Chip>
}

function StepDialog({ step, all, close }: { step: Step; all: HamletSlips; close: () => void }) {
  const { t } = useWords(hamletFormsTexts)
  const api = useApi(hamletFormsCalls)
  const { does, hamlet, name, slip } = step
  // Hamlets usually get the same forms, so a first slip begins with those of the latest.
  const usual = (slip ?? all.slips[0])?.forms ?? ['danger', 'damage']
  const isBarred = ({ id, needs_protection, waits_for }: HamletSlips['forms'][number]) =>
    needs_protection === true
      ? !(does === 'change' && usual.includes(id))
      : Boolean(waits_for) && !(does !== 'print' && usual.includes(id))
  const whyBarred = ({ needs_protection, waits_for }: HamletSlips['forms'][number]) =>
    needs_protection ? t('hamletSlips.needsProtection') : t('hamletSlips.waitsFor', { names: waits_for?.join(', ') })
  const [forms, setForms] = useState(usual.filter((id) => all.forms.some((form) => form.id === id && !isBarred(form))))
  const [made, setMade] = useState<NewSlip | null>(null)
  const send = async () => {
    if (slip && does === 'withdraw') return api.withdrawHamletSlip(slip.id).then(close)
    if (slip && does === 'change') return api.changeHamletSlip(slip.id, forms).then(close)
    const next = await api.createHamletSlip({ hamlet, forms, ...(slip && does === 'replace' && { replaces: slip.id }) })
    setMade(next)
    printHtml(next.html)
  }
  const write = useWrite(hamletFormsKey, send)
  if (made !== null)
    return (
      <FormDialog
        title={name}
        onClose={close}
        onSubmit={() => printHtml(made.html)}
        submitLabel={t('hamletSlips.again')}
        cancelLabel={t('app.close')}
      >
        <img className={css.code} src={made.picture} alt={t('hamletSlips.picture')} />
        <p>{t('hamletSlips.once')}</p>
        {!all.slips.some(({ id, at_province: has }) => id === made.id && has) && (
          <Note tone="wait">{t('hamletSlips.notYet')}</Note>
        )}
      </FormDialog>
    )
  return (
    <FormDialog
      title={`${t(`hamletSlips.${does}`)}: ${name}`}
      onClose={close}
      onSubmit={() => write.mutate()}
      mutation={write}
      submitLabel={does === 'change' ? undefined : t(`hamletSlips.${does}`)}
      submitProps={does === 'withdraw' ? { color: 'red' } : {}}
      disabled={does !== 'withdraw' && forms.length === 0}
    >
      {does !== 'print' && <p>{t(`hamletSlips.hint.${does}`)}</p>}
      {does !== 'withdraw' && (
        <Checkbox.Group label={t('hamletSlips.forms')} value={forms} onChange={setForms}>
          <Stack gap="xs" mt="xs">
            {all.forms.map((form) => (
              <Checkbox
                key={form.id}
                value={form.id}
                label={form.title}
                disabled={isBarred(form)}
                description={isBarred(form) && whyBarred(form)}
                data-autofocus
              />
            ))}
          </Stack>
        </Checkbox.Group>
      )}
    </FormDialog>
  )
}
