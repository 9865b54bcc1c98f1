// This PC becomes the main machine of a new office, in place of a lost one.
import { Button, Checkbox } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import type { Schemas } from '../../../base/api/calls'
import { useApi, useNode } from '../../../base/api/queries'
import { pick, useWords } from '../../../base/i18n'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Loaded } from '../../../base/ui/Page'
import { readSession } from '../../../base/api/session'
import { OwnPassword } from '../../../base/ui/ConfirmForm'
import { SheetForm, useSheet } from '../../../machine/keys/protection/Sheet'
import { codeBySheet } from './codeBySheet'
import { refoundCalls } from './calls'
import { refoundTexts } from './texts'

export function Refound() {
  const { t, language } = useWords(refoundTexts)
  const plan = useQuery({ queryKey: ['refounding'], queryFn: useApi(refoundCalls).refounding })
  const [begun, setBegun] = useState(false)
  const [accepted, setAccepted] = useState(false)
  const [founded, setFounded] = useState(false)
  if (founded) return <p role="status">{t('replace.refound.founded')}</p>
  return (
    <Loaded query={plan}>
      {({ obstacle, others, readers, needs_sheet }) => {
        if (obstacle !== undefined) return <Note tone="wait">{pick(obstacle, language)}</Note>
        if (begun)
          return <Confirmation needsSheet={needs_sheet} done={() => setFounded(true)} cancel={() => setBegun(false)} />
        return (
          <>
            {others.length > 0 && (
              <p>
                {t('replace.refound.others', { names: others.join(', ') })} {t('replace.refound.onlyOne')}
              </p>
            )}
            {readers.length > 0 && (
              <Note tone="bad">
                <p>{t('replace.refound.readers', { names: readers.join(', ') })}</p>
                <Checkbox
                  label={t('replace.refound.lose')}
                  checked={accepted}
                  onChange={(event) => setAccepted(event.currentTarget.checked)}
                />
              </Note>
            )}
            <Button disabled={readers.length > 0 && !accepted} onClick={() => setBegun(true)}>
              {t('replace.refound.open')}
            </Button>
          </>
        )
      }}
    </Loaded>
  )
}

type ConfirmationProps = { needsSheet: boolean; done: () => void; cancel: () => void }

function Confirmation({ needsSheet, done, cancel }: ConfirmationProps) {
  const { t } = useWords(refoundTexts)
  const api = useApi(refoundCalls)
  const client = useQueryClient()
  const node = useNode().data
  const officer = readSession()?.officer.id ?? ''
  const sheet = useSheet(api)
  const [password, setPassword] = useState('')
  const send = useMutation({
    mutationFn: async (request: Schemas['RefoundRequest']) => {
      await api.refound(request)
      if (request.sheet !== undefined) location.hash = `code=${await codeBySheet(api, request.sheet.code, officer)}`
    },
    onSuccess: () => {
      done()
      void client.invalidateQueries()
    },
    gcTime: 0,
  })
  const form = { mutation: send, submitLabel: t('replace.refound.submit'), onCancel: cancel }
  const fields = (
    <>
      <OwnPassword value={password} onChange={setPassword} />
      <p>
        {t('replace.refound.forGood')} {needsSheet && t('replace.refound.password')}
      </p>
    </>
  )
  return needsSheet ? (
    <SheetForm
      {...form}
      shared
      sheet={sheet}
      machine={node?.commune?.name ?? ''}
      onSubmit={(typedBack) => send.mutate({ password, sheet: typedBack })}
    >
      {fields}
    </SheetForm>
  ) : (
    <Form {...form} onSubmit={() => send.mutate({ password })}>
      {fields}
    </Form>
  )
}
