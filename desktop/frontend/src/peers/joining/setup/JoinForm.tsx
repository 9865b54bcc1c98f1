// This machine joins an office that is there: the code of the office's machine, then four words to compare.
import { TextInput } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { LiteralInput } from '../../../base/ui/literal'
import type { Api } from '../../../base/api/client'
import { pick, useWords } from '../../../base/i18n'
import { SheetForm, useSheet } from '../../../machine/keys/protection/Sheet'
import { wideButton } from '../../../machine/accounts/signin/Entrance'
import { Form } from '../../../base/ui/Form'
import { FourWords } from '../../../base/ui/FourWords'
import { Note } from '../../../base/ui/Note'
import { opened } from './opened'
import { StickFirst, StickOut } from './JoinByStick'
import type { RecoverySheet } from '../../../machine/keys/protection/calls'
import { type Entering, setupCalls } from './calls'
import { refoundTexts } from '../refound/texts'
import { setupTexts } from './texts'

const lookMs = 700
const shortestCode = 8

type Props = { api: Api; secret: string; onJoined: () => void }

export function JoinForm({ api, secret, onJoined }: Props) {
  const { t } = useWords(refoundTexts, setupTexts)
  const client = useQueryClient()
  const now = useEntering(api, secret)
  const take = (state: Entering) => client.setQueryData(['entering'], state)
  const answer = useMutation({
    mutationFn: (same: boolean) => api.with(setupCalls).sameWords(secret, same),
    onSuccess: take,
  })
  const sheet = useSheet(api)
  const [drive, setDrive] = useState('')
  // A protected office gets the same request again, with the sheet.
  const withSheet = useMutation({
    mutationFn: (typedBack: RecoverySheet) =>
      now?.state === 'stick'
        ? api.with(setupCalls).enterByStick(secret, { path: drive, machine: '', sheet: typedBack })
        : api.with(setupCalls).enterOffice(secret, { ...trimmed(typed), sheet: typedBack }),
    onSuccess: take,
  })
  const joined = now?.state === 'joined'
  useEffect(() => {
    if (joined) void opened(api).then(onJoined)
  }, [joined]) // eslint-disable-line react-hooks/exhaustive-deps -- once
  if (now?.needs_sheet === true)
    return (
      <>
        <Note tone="plain">{t('protect.sheet.joining')}</Note>
        <SheetForm
          sheet={sheet}
          machine={typed.machine}
          onSubmit={withSheet.mutate}
          mutation={withSheet}
          submitLabel={t('protect.sheet.next')}
          submitProps={{ size: 'sm' }}
        />
      </>
    )
  switch (now?.state) {
    case 'words':
      return (
        <FourWords
          ask={t('enter.compare', { office: now.office })}
          words={now.words}
          busy={answer.isPending}
          onAnswer={(same) => answer.mutate(same)}
        />
      )
    case 'looking':
    case 'waiting':
      return <p role="status">{t(`enter.${now.state}`)}</p>
    case 'stick':
      return <StickOut api={api} secret={secret} code={now.code} onChosen={setDrive} onEntered={take} />
    case 'joined':
      return <p role="status">{t('enter.opening')}</p>
    default:
      return <Order api={api} secret={secret} problem={now?.problem ?? null} onBegun={take} />
  }
}

/** How it is doing, asked for while something can happen. */
function useEntering(api: Api, secret: string): Entering | undefined {
  const busy = (state: Entering['state'] | undefined) => state === 'looking' || state === 'words' || state === 'waiting'
  return useQuery({
    queryKey: ['entering'],
    queryFn: () => api.with(setupCalls).entering(secret),
    refetchInterval: ({ state }) => (busy(state.data?.state) ? lookMs : false),
  }).data
}

/** What was typed stays when a try has failed. */
const typed = { code: '', machine: '', address: '' }

const trimmed = ({ code, machine, address }: typeof typed) => ({
  code: code.trim(),
  machine: machine.trim(),
  address: address.trim(),
})

function Order({
  api,
  secret,
  problem,
  onBegun,
}: Omit<Props, 'onJoined'> & { problem: Entering['problem']; onBegun: (state: Entering) => void }) {
  const { t, language } = useWords(setupTexts)
  const [order, setOrder] = useState({ ...typed, machine: typed.machine || t('enter.machineFirst') })
  const [tried, setTried] = useState(false)
  const say = (change: Partial<typeof typed>) => {
    Object.assign(typed, change)
    setOrder({ ...order, ...change })
  }
  const short = order.code.replace(/[^\p{L}\d]/gu, '').length < shortestCode
  const begin = useMutation({
    mutationFn: () => api.with(setupCalls).enterOffice(secret, trimmed(Object.assign(typed, order))),
    onSuccess: onBegun,
  })
  const submit = () => {
    setTried(true)
    if (!short && order.machine.trim() !== '') begin.mutate()
  }
  return (
    <>
      <Form
        onSubmit={submit}
        mutation={begin}
        errorTitle={t('enter.failed')}
        submitLabel={t('enter.submit')}
        submitProps={wideButton}
      >
        <p>{t('enter.about')}</p>
        {problem !== null && !begin.isError && (
          <Note tone="bad" title={t('enter.failed')} alert>
            <p>{pick(problem, language)}</p>
          </Note>
        )}
        <LiteralInput
          label={t('enter.code')}
          placeholder="XXXX-XXXX"
          value={order.code}
          onChange={(e) => say({ code: e.currentTarget.value })}
          name="join-code"
          autoFocus
          error={tried && short ? t('enter.codeNeeded') : undefined}
        />
        <TextInput
          label={t('setup.machine')}
          description={t('setup.machineHint')}
          value={order.machine}
          onChange={(e) => say({ machine: e.currentTarget.value })}
          name="machine"
          maxLength={64}
          error={tried && order.machine.trim() === '' ? t('form.required') : undefined}
        />
        <LiteralInput
          label={t('enter.address')}
          description={t('enter.addressHint')}
          value={order.address}
          onChange={(e) => say({ address: e.currentTarget.value })}
          name="address"
        />
      </Form>
      <StickFirst api={api} secret={secret} machine={order.machine.trim()} onEntered={onBegun} />
    </>
  )
}
