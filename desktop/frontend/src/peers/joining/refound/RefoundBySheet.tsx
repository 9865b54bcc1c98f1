// The main machine is dead and no administrator can sign in, so the office's sheet makes this PC the main one.
import { Checkbox, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import type { Schemas } from '../../../base/api/calls'
import type { Api } from '../../../base/api/client'
import { sleep } from '../../../base/api/sleep'
import type { SignedIn } from '../../../base/api/types'
import { showDate } from '../../../base/format/time'
import { pick, useWords } from '../../../base/i18n'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Loaded } from '../../../base/ui/Page'
import { DigitsInput, SheetForm, useSheet } from '../../../machine/keys/protection/Sheet'
import { Entrance, useWhose } from '../../../machine/accounts/signin/Entrance'
import entrance from '../../../machine/accounts/signin/signin.module.css'
import { codeBySheet } from './codeBySheet'
import { type RecoverySheet, protectionCalls } from '../../../machine/keys/protection/calls'
import { refoundCalls } from './calls'
import { protectionFirstTexts } from '../../../machine/keys/protection/texts.first'
import { refoundTexts } from './texts'

const openingMs = 200
const submitProps = { size: 'sm' }

type Plan = Schemas['SheetRefounding']
type Props = { api: Api; onEnter: (entry: { signedIn: SignedIn }) => void; onClose: () => void }

export function RefoundBySheet({ api, onEnter, onClose }: Props) {
  const { t, language } = useWords(refoundTexts, protectionFirstTexts)
  const whose = useWhose(api)
  const query = useQuery({
    queryKey: ['refounding-by-sheet'],
    queryFn: api.with(refoundCalls).refoundingBySheet,
    gcTime: 0,
  })
  const [step, setStep] = useState<'warning' | 'sheet' | 'found'>('warning')
  const [officeSheet, setOfficeSheet] = useState('')
  const [loseRestricted, setLoseRestricted] = useState(false)
  const check = useMutation({
    mutationFn: async (locked: boolean) => {
      await api.with(refoundCalls).unlockToRefound({ office_sheet: officeSheet })
      if (!locked) return setStep('found')
      while ((await api.with(protectionCalls).lockState()).locked) await sleep(openingMs)
      await query.refetch()
      setStep('warning') // Only now does the PC know what would be left behind.
    },
    gcTime: 0,
  })
  const back = (
    <button type="button" className={entrance.other} onClick={onClose}>
      {t('protect.sheet.back')}
    </button>
  )
  const draw = (plan: Plan) => {
    if (plan.obstacle !== undefined)
      return (
        <>
          <Note tone="wait">{pick(plan.obstacle, language)}</Note>
          {back}
        </>
      )
    if (step === 'warning')
      return (
        <Warning
          plan={plan}
          accepted={check.isSuccess}
          lose={loseRestricted}
          setLose={setLoseRestricted}
          onAccept={() => setStep('sheet')}
          onClose={onClose}
        />
      )
    return (
      <Form
        onSubmit={() => check.mutate(plan.locked)}
        mutation={check}
        submitLabel={t('protect.sheet.next')}
        submitProps={submitProps}
        onCancel={onClose}
      >
        <DigitsInput
          label={t('replace.bySheet.type', { day: showDate(plan.sheet_day ?? '') })}
          name="office-sheet"
          value={officeSheet}
          onChange={setOfficeSheet}
        />
      </Form>
    )
  }
  return (
    <Entrance title={t('replace.bySheet.title')} topic="office/lost-machine#if-no-administrator-can-sign-in" wide>
      <p>{whose}</p>
      {step === 'found' ? (
        <Found
          {...{ api, onEnter, onClose }}
          machine={whose ?? ''}
          request={{ office_sheet: officeSheet, lose_restricted: loseRestricted }}
        />
      ) : (
        <Loaded query={query}>{draw}</Loaded>
      )}
      {query.isError && step !== 'found' && back}
    </Entrance>
  )
}

type WarningProps = {
  plan: Plan
  /** She has accepted the risk already, before the sheet unlocked the PC. */
  accepted: boolean
  lose: boolean
  setLose: (lose: boolean) => void
  onAccept: () => void
  onClose: () => void
}

function Warning({ plan, accepted, lose, setLose, onAccept, onClose }: WarningProps) {
  const { t } = useWords(refoundTexts)
  const [trusts, setTrusts] = useState(accepted)
  const { locked, others, readers } = plan
  return (
    <Form
      onSubmit={onAccept}
      disabled={!trusts || (readers.length > 0 && !lose)}
      submitLabel={t('protect.sheet.next')}
      submitProps={submitProps}
      onCancel={onClose}
    >
      <p>{t(accepted ? 'replace.bySheet.unlocked' : 'replace.bySheet.when')}</p>
      {locked && <p>{t('replace.bySheet.locked')}</p>}
      <Note tone="bad" title={t('replace.bySheet.learns')}>
        <p>{t('replace.bySheet.opensAll')}</p>
        <Checkbox
          label={t('replace.bySheet.trust')}
          checked={trusts}
          onChange={(event) => setTrusts(event.currentTarget.checked)}
          autoFocus
        />
      </Note>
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
            checked={lose}
            onChange={(event) => setLose(event.currentTarget.checked)}
          />
        </Note>
      )}
    </Form>
  )
}

type FoundProps = Props & { machine: string; request: { office_sheet: string; lose_restricted: boolean } }

function Found({ api, onEnter, onClose, machine, request }: FoundProps) {
  const { t } = useWords(refoundTexts, protectionFirstTexts)
  const sheet = useSheet(api)
  const [officer, setOfficer] = useState('')
  const founded = useRef(false) // If only the sign-in has failed, only that is tried again.
  const send = useMutation({
    mutationFn: async (typedBack: RecoverySheet) => {
      if (!founded.current)
        await api.with(refoundCalls).refoundBySheet({ ...request, sheet: typedBack, officer: officer.trim() })
      founded.current = true
      return api.signIn({ code: await codeBySheet(api, typedBack.code, officer.trim()) })
    },
    onSuccess: (signedIn) => onEnter({ signedIn }),
    gcTime: 0,
  })
  return (
    <SheetForm
      shared
      sheet={sheet}
      machine={machine}
      mutation={send}
      submitLabel={t('replace.refound.submit')}
      busyLabel={t('protect.working')}
      submitProps={submitProps}
      onSubmit={(typedBack) => send.mutate(typedBack)}
      onCancel={onClose}
    >
      <TextInput
        label={t('protect.recovery.officer')}
        description={t('protect.recovery.officerHint')}
        name="officer"
        value={officer}
        onChange={(event) => setOfficer(event.currentTarget.value)}
      />
      <p>
        {t('replace.refound.forGood')} {t('replace.bySheet.afterwards')}
      </p>
    </SheetForm>
  )
}
