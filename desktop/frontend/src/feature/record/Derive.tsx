// Makes a record out of another in one step: the form opens with all that the origin proposes.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useSendOnce } from '../../base/api/idempotency'
import { asProblem } from '../../base/api/problem'
import { useAcceptRecord, useApi, useLinks, useReadOnly } from '../../base/api/queries'
import type { Schema, Values } from '../../base/api/types'
import { useKeptDraft } from '../../base/drafts/useKeptDraft'
import { useNotice } from '../../base/ui/notices'
import { navigate, paths } from '../../base/ui/router'
import { FieldInput } from '../fields/FieldInput'
import { readMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { invitation, outgoing } from '../../office/documents/outgoing/proposals'
import { completeDraft, readChanges, typeIn, type Draft } from '../../base/schema/draft'
import { findField, listOf, splitLines, worthAsking, type linksTo } from '../../base/schema/fields'
import { Dialog } from '../../base/ui/Dialog'
import { Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { complaintTexts, placeErrors } from './complaints'
import { bullet } from './conclusions'
import { useSecondLook } from './useSecondLook'
import { recordTexts } from './texts'

type Props = {
  schema: Schema
  target: ReturnType<typeof linksTo>[number]
  origin: string
  /** The lines that the form of numbered records opens with. */
  lines?: string[]
}

export function DeriveButton(props: Props) {
  const { t, label } = useWords(recordTexts)
  const { collection, name, link } = props.target
  const [opened, setOpened] = useState(false)
  const links = useLinks(link.to, props.origin, opened)
  const group = links.data?.groups.find((known) => known.collection === collection.id && known.field === name)
  const close = () => setOpened(false)
  if (useReadOnly(collection)) return null
  const drafting = `${paths.new(collection.id)}?from=${name}/${props.origin}`
  const draft = () => navigate(drafting)
  const lines = props.lines?.length ? { [collection.title]: props.lines.join('\n') } : {}
  return (
    <>
      {collection.id === outgoing && link.to === 'meetings' && (
        <Button variant="default" size="compact-sm" onClick={() => navigate(`${drafting}&kind=${invitation}`)}>
          {t('outgoing.invite')}
        </Button>
      )}
      <Button variant="default" size="compact-sm" onClick={collection.id === outgoing ? draft : () => setOpened(true)}>
        {label(link.label)}
      </Button>
      <Dialog
        opened={opened && !links.isPending}
        onClose={close}
        title={label(link.label)}
        withCloseButton={group === undefined}
        size="lg"
      >
        {group === undefined ? (
          <ProblemNote error={links.error} />
        ) : (
          <DeriveForm
            {...props}
            proposed={{ ...typeIn(collection, group.proposed as Values), ...lines }}
            close={close}
          />
        )}
      </Dialog>
    </>
  )
}

type FormProps = Props & { proposed: Draft; close: () => void }

function DeriveForm({ schema, target: { collection, name, link }, origin, proposed, close }: FormProps) {
  const { t, label } = useWords(recordTexts)
  const api = useApi()
  const once = useSendOnce()
  const accept = useAcceptRecord()
  const notice = useNotice()
  const now = useNow()
  const look = useSecondLook()
  const [wrong, setWrong] = useState<Record<string, string>>({})
  const [typed, setTyped, kept] = useKeptDraft<Draft>(
    {},
    {
      name: `derive.${collection.id}.${name}.${origin}`,
      register: collection.id,
      title: label(link.label),
    },
  )
  const draft = { ...proposed, ...typed }
  const fields = worthAsking(schema, collection, link.asks).flatMap((asked) => findField(collection, asked) ?? [])
  const create = async (values: Values, key: string) =>
    accept(await api.create(collection.id, { ...values, [name]: origin }, key))
  const createAll = async (values: Values, key: string) => {
    if (!link.counts) return create(values, key)
    const lines = splitLines(draft[collection.title] ?? '')
    for (const [i, line] of lines.entries()) {
      // Counted from the end, a line keeps its key when the saved lines above it have left the form.
      await create({ ...values, [collection.title]: line.replace(bullet, '') }, `${key}-${lines.length - i}`)
      setTyped({ ...typed, [collection.title]: lines.slice(i + 1).join('\n') })
    }
  }
  const save = useMutation({
    mutationFn: (values: Values) => once(values, (key) => createAll(values, key)),
    onSuccess: () => {
      kept.saved()
      close()
      notice(t('record.done', { action: label(link.label) }), t('record.saved'))
    },
  })
  const dueField = collection.due ?? ''
  const due = now === null ? null : readMoment(draft[dueField] ?? '', 'deadline', now)
  const isPast = due !== null && now !== null && Date.parse(due) < now
  const submit = () => {
    const whole = (some: Draft) => (now === null ? some : completeDraft(collection, some, now))
    const { values, complaints } = readChanges(schema, collection, whole(proposed), whole(draft), [collection.title])
    setWrong(complaintTexts(complaints, t))
    if (Object.keys(complaints).length > 0) return
    // A deadline that comes from a late origin is no slip of typing.
    const doubts = isPast && dueField in values ? [{ key: due, input: dueField, says: t('links.past') }] : []
    void look.passes(() => doubts).then((passes) => passes && save.mutate(values))
  }
  const errors = { ...(save.error === null ? {} : placeErrors(collection, asProblem(save.error)).fields), ...wrong }
  return (
    <Form
      onSubmit={submit}
      onCancel={close}
      mutation={save}
      doubts={isPast ? look.doubts : []}
      draft={kept}
      errorTitle={t('problem.notSaved')}
      submitLabel={label(link.label)}
      busyLabel={t('record.saving')}
    >
      {link.counts && <p>{t('links.lines')}</p>}
      {fields.map((field) => (
        <FieldInput
          key={field.name}
          collection={collection}
          field={field}
          list={listOf(schema, field)}
          typed={draft[field.name] ?? ''}
          onType={(into, text) => setTyped({ ...typed, [into]: text })}
          error={errors[field.name]}
        />
      ))}
      {isPast && look.doubts.length === 0 && <Note tone="wait" title={t('links.past')} />}
    </Form>
  )
}
