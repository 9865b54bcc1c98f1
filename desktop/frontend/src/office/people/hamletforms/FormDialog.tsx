// One form with its photos, and what an officer can do with it.
import { Button, Radio, Stack } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights, useSchema, useWrite } from '../../../base/api/queries'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { dotted } from '../../../base/format/text'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import type { Draft } from '../../../base/schema/draft'
import { Dialog } from '../../../base/ui/Dialog'
import { FormDialog } from '../../../base/ui/Form'
import { MoreMenu } from '../../../base/ui/MoreMenu'
import { Note } from '../../../base/ui/Note'
import { useNotice } from '../../../base/ui/notices'
import { Loaded } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link, paths } from '../../../base/ui/router'
import { Turnable } from '../../../base/ui/Turnable'
import { Shown } from '../../../feature/record/Shown'
import { privacyFirstTexts } from '../../../privacy/texts.first'
import { hamletFormsCalls, type HamletFormDetails, type HamletOutcome, type Reason } from './calls'
import { Entry } from './Entry'
import css from './hamletforms.module.css'
import { draftName, hamletFormsKey } from './queries'
import { nameOf } from './Summary'
import { hamletFormsTexts } from './texts'

type Props = { id: string; close: () => void; onEntered?: (outcome: HamletOutcome, form: HamletFormDetails) => void }

export function HamletFormDialog({ id, close, onEntered }: Props) {
  const { t } = useWords(hamletFormsTexts, privacyFirstTexts)
  const api = useApi(hamletFormsCalls)
  const schema = useSchema().data
  const writes = useRights().may('write')
  const query = useQuery({ queryKey: [...hamletFormsKey, 'one', id], queryFn: () => api.hamletForm(id), gcTime: 0 })
  const [returning, setReturning] = useState(false)
  const reopen = useWrite(['records'], () => api.reopenHamletForm(id))
  const say = useNotice()
  const passOn = useWrite(['inbox'], () => api.requestFormErasure(id), { onSuccess: () => say(t('privacy.passedOn')) })
  const { data } = query
  const collection = schema?.collections.find((one) => one.id === data?.register)
  const actions = (form: HamletFormDetails) => (
    <>
      {form.state === 'waiting' && (
        <Button variant="default" onClick={() => setReturning(true)}>
          {t('inbound.giveBack')}
        </Button>
      )}
      {form.may_reopen && !form.erased && (
        <Button variant="default" onClick={() => reopen.mutate()}>
          {t('inbound.reopen')}
        </Button>
      )}
      <MoreMenu actions={[{ label: t('privacy.passOn'), run: () => passOn.mutate(), destroys: true }]} />
    </>
  )
  const content = (form: HamletFormDetails) =>
    writes && form.state === 'waiting' && !form.erased && !form.replaced && schema && collection ? (
      <Entry
        {...{ form, schema, collection, close }}
        actions={actions(form)}
        onEntered={(outcome) => onEntered?.(outcome, form)}
      >
        <Evidence form={form} />
      </Entry>
    ) : (
      <>
        <Note tone="plain" title={t(`inbound.state.${form.state}`)}>
          {form.state === 'waiting' && form.replaced && t('inbound.replaced')}
          {form.state === 'returned' && form.reason && t(`inbound.reason.${form.reason}`)}
          {form.record && form.record_deleted && t('inbound.recordDeleted')}
          {form.record && !form.record_deleted && (
            <Link to={paths.record(form.register, form.record)} onClick={close}>
              {t('inbound.record')}
            </Link>
          )}
        </Note>
        {writes && form.state === 'entered' && !form.erased && <UnsavedCorrections form={form} />}
        {writes && <div className={css.line}>{actions(form)}</div>}
        <Evidence form={form} />
      </>
    )
  return (
    <Dialog
      title={data ? dotted(nameOf(data, t), data.hamlet, data.title) : t('app.reading')}
      size={data?.state === 'waiting' ? 960 : 'lg'}
      onClose={close}
      closeOnClickOutside={false}
      closeOnEscape={!returning}
    >
      {(reopen.isError || passOn.isError) && <ProblemNote error={reopen.error ?? passOn.error} />}
      <Loaded query={query}>{content}</Loaded>
      {returning && data && <ReturnDialog form={data} cancel={() => setReturning(false)} done={close} />}
    </Dialog>
  )
}

/** Her corrections to a form that was entered meanwhile on another machine, which can't know of her draft. */
function UnsavedCorrections({ form }: { form: HamletFormDetails }) {
  const { t, label } = useWords(hamletFormsTexts)
  const schema = useSchema().data
  const [typed, , kept] = useKeptDraft<Draft>({}, { name: draftName(form.id), register: form.register, title: '' })
  const fields = schema?.collections.find(({ id }) => id === form.register)?.fields ?? []
  const lines = fields.flatMap((field) => {
    const text = typed[field.name]
    const item = schema?.code_lists[field.list ?? '']?.items.find(({ code }) => code === text)
    return text === undefined ? [] : [`${label(field.label)}: ${item ? label(item.label) : text}`]
  })
  if (lines.length === 0) return null
  return (
    <Note tone="wait" title={t('inbound.unsaved')}>
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
      <Button variant="default" onClick={kept.discard}>
        {t('inbound.dropUnsaved')}
      </Button>
    </Note>
  )
}

/** What the head has written and photographed. */
function Evidence({ form }: { form: HamletFormDetails }) {
  const { t } = useWords(hamletFormsTexts)
  const fields = useSchema().data?.collections.find(({ id }) => id === form.register)?.fields
  // An answer is named FIELD or FIELD.CODE. Only the stock forms also have questions that are no field.
  const hasField = (answer: string) => {
    const field = fields?.find(({ name }) => name === answer.split('.')[0])
    return field ? field.retired !== true : !form.form.startsWith('register:')
  }
  return (
    <div className={css.stack}>
      <dl className={css.answers}>
        {form.answers.flatMap(({ name, label, value, unfit }, i) => [
          <dt key={`label${i}`}>{label}</dt>,
          <dd key={i}>
            {value}{' '}
            {unfit && (
              <span className={css.doubt}>({t(hasField(name) ? 'inbound.answerUnfit' : 'inbound.noField')})</span>
            )}
          </dd>,
        ])}
      </dl>
      <small>
        {t('inbound.times', { received: showMoment(form.received_ms) })}{' '}
        {form.written_ms !== 0 && t('inbound.written', { written: showMoment(form.written_ms) })}
      </small>
      {form.photos.map((hash, i) => (
        <Photo key={hash} id={form.id} hash={hash} name={t('inbound.photo', { n: i + 1 })} />
      ))}
      {Boolean(form.photos_coming) && (
        <p className={css.quiet}>{t('inbound.stillComing', { n: form.photos_coming })}</p>
      )}
    </div>
  )
}

function Photo({ id, hash, name }: { id: string; hash: string; name: string }) {
  const api = useApi(hamletFormsCalls)
  const query = useQuery({
    queryKey: ['hamlet-photo', id, hash],
    queryFn: () => api.hamletPhoto(id, hash),
    staleTime: Infinity,
    gcTime: 0,
  })
  return (
    <div>
      <Loaded query={query}>
        {(blob) => (
          <Turnable>
            <Shown blob={blob} name={name} />
          </Turnable>
        )}
      </Loaded>
    </div>
  )
}

const reasons = Object.keys(hamletFormsTexts.vi.inbound.reason) as Reason[]

function ReturnDialog({ form, cancel, done }: { form: HamletFormDetails; cancel: () => void; done: () => void }) {
  const { t } = useWords(hamletFormsTexts)
  const api = useApi(hamletFormsCalls)
  const say = useNotice()
  const [reason, setReason] = useState<Reason>(form.listed ? 'duplicate' : 'unclear')
  const giveBack = useWrite(['records'], async () => {
    await api.returnHamletForm(form.id, reason)
    say(t('inbound.returned'))
    done()
  })
  return (
    <FormDialog
      title={`${t('inbound.giveBack')}: ${nameOf(form, t)}`}
      onClose={cancel}
      onSubmit={() => giveBack.mutate()}
      mutation={giveBack}
      submitLabel={t('inbound.giveBack')}
    >
      <Radio.Group label={t('inbound.why')} value={reason} onChange={setReason}>
        <Stack gap="xs" mt="xs">
          {reasons.map((one) => (
            <Radio
              key={one}
              value={one}
              label={t(`inbound.reason.${one}`)}
              data-autofocus={one === reason || undefined}
            />
          ))}
        </Stack>
      </Radio.Group>
    </FormDialog>
  )
}

/** A line on a record's page for each form that was entered as that record. */
export function FormsOfRecord({ id }: { id: string }) {
  const { t } = useWords(hamletFormsTexts)
  const api = useApi(hamletFormsCalls)
  const [opened, open] = useState<string | null>(null)
  const { data, error } = useQuery({
    queryKey: [...hamletFormsKey, 'of', id],
    queryFn: () => api.hamletForms({ record: id }),
  })
  return (
    <>
      {error !== null && <ProblemNote error={error} />}
      {data?.forms.map((form) => (
        <p key={form.id}>
          <Button variant="subtle" onClick={() => open(form.id)}>
            {dotted(
              t('inbound.origin', { hamlet: form.hamlet, at: showMoment(form.received_ms) }),
              form.photos.length > 0 && t('inbound.photos', { n: form.photos.length }),
            )}
          </Button>
        </p>
      ))}
      {opened !== null && <HamletFormDialog id={opened} close={() => open(null)} />}
    </>
  )
}
