// The drafting form beside its live preview. Each button saves what is typed before it does its own work.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import { useAcceptRecord, useApi } from '../../../base/api/queries'
import type { Rec, Values } from '../../../base/api/types'
import { useNotice } from '../../../base/ui/notices'
import { navigate, paths } from '../../../base/ui/router'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { inputId } from '../../../feature/fields/FieldInput'
import { singleClick } from '../../../feature/record/NextSteps'
import { useSecondLook } from '../../../feature/record/useSecondLook'
import { Form } from '../../../base/ui/Form'
import { MoreMenu, type Action } from '../../../base/ui/MoreMenu'
import { InHeading } from '../../../base/ui/Page'
import { Reading } from '../../../base/ui/Reading'
import { DraftFields } from './DraftFields'
import { Beside, useOpenInWord } from './Beside'
import { lacksText } from './proposals'
import { Stages } from './Stages'
import { useDraft, type DraftSource } from './useDraft'
import { outgoingTexts } from './texts'

type Props = DraftSource & { office: Values | undefined; actions?: Action[]; above?: ReactNode; below?: ReactNode }

/** What follows the save: nothing, the Word file, or a move. */
type Then = 'stay' | 'word' | 'submit' | 'sign'

const leaves = (then: Then) => then === 'submit' || then === 'sign'

export function DraftForm({ actions = [], above, below, ...props }: Props) {
  const { collection, record } = props
  const { t, label } = useWords(outgoingTexts)
  const api = useApi()
  const accept = useAcceptRecord()
  const notice = useNotice()
  const openInWord = useOpenInWord()
  const form = useDraft(props)
  const look = useSecondLook()
  const [attempt, setAttempt] = useState(0)
  const empty = lacksText({ values: form.draft, files: record?.files ?? [] })
  const objection = record?.objection
  const doubts = (then: Then) => [
    ...(empty ? [{ key: 'empty', input: inputId('NoiDung'), says: t('outgoing.empty') }] : []),
    ...(then === 'sign' && objection
      ? [{ key: 'objection', says: dotted(label(objection.label), objection.note) }]
      : []),
  ]
  const moveLabel = (id: string) => label(collection.moves.find((move) => move.id === id)?.label ?? { vi: id, en: id })
  const follow = async (saved: Rec, then: Then) => {
    if (then === 'stay') return notice(t('record.saved'))
    if (then === 'word') return openInWord.open(saved)
    accept(await api.move(collection.id, saved.id, then, { version: saved.version, values: {} }))
    notice(t('record.done', { action: moveLabel(then) }), t('record.saved'))
  }
  const act = useMutation({
    mutationFn: async (then: Then) => {
      if (leaves(then) && !(await look.passes(() => doubts(then)))) return
      const saved = await form.save(leaves(then))
      if (saved === null) return
      await follow(saved, then)
      if (record === null) navigate(paths.record(collection.id, saved.id), { replace: true, unguarded: true })
    },
  })
  const button = (then: Then, text: string) => (
    <Button
      variant={then === 'submit' ? 'filled' : 'default'}
      data-move={leaves(then) ? then : undefined}
      aria-disabled={act.isPending}
      onClick={singleClick(() => {
        if (act.isPending) return
        setAttempt(attempt + 1)
        act.mutate(then)
      })}
    >
      {text}
    </Button>
  )
  if (!form.kept.ready) return <Reading />
  return (
    <Beside record={record} values={form.values}>
      <InHeading>
        <MoreMenu actions={actions} />
        {record?.moves?.some(({ id }) => id === 'sign') === true && button('sign', moveLabel('sign'))}
        {button('submit', moveLabel('submit'))}
      </InHeading>
      {above}
      <Form
        onSubmit={() => act.mutate('stay')}
        busy={act.isPending}
        attempt={attempt}
        doubts={look.doubts.filter(({ key }) => empty || key !== 'empty')}
        error={act.error ?? form.saving.error}
        errorTitle={t(act.error === null ? 'problem.notSaved' : 'problem.title')}
        draft={form.kept}
        enterSubmits={false}
        submitLabel={null}
      >
        <DraftFields {...props} form={form} />
        <Stages record={record}>
          {(record === null || form.dirty) && button('stay', t('form.save'))}
          {openInWord.allowed && button('word', t('outgoing.openInWord'))}
        </Stages>
      </Form>
      {below}
    </Beside>
  )
}
