// How an office joins its province: by the code on its letter, over the line or by a USB drive.
import { Button, TextInput } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import { LiteralInput } from '../../../base/ui/literal'
import { useApi, useAtProvince } from '../../../base/api/queries'
import { showMoment } from '../../../base/format/time'
import { pick, useWords } from '../../../base/i18n'
import { Part } from '../../../base/ui/Part'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Card } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Connection } from '../../connections/Connection'
import css from '../../../server/province/province.module.css'
import { useSticks } from '../../../machine/usbdrive/queries'
import { type Joining, provinceJoinCalls } from './calls'
import { provinceJoinTexts } from './texts'

const lookMs = 3_000

/** A province joins the centre on the same page, in other words. */
const useLevel = () => (useAtProvince() ? 'centre.join' : 'join')

export function JoinPage() {
  return <Join />
}

export function Join({ children }: { children?: ReactNode }) {
  const of = useLevel()
  const { t, language } = useWords(provinceJoinTexts)
  const api = useApi(provinceJoinCalls)
  const client = useQueryClient()
  const joining = useQuery({ queryKey: ['joining'], queryFn: api.joining, refetchInterval: lookMs })
  const ask = useMutation({
    mutationFn: (question: () => Promise<Joining>) => question(),
    onSuccess: (state) => {
      client.setQueryData(['joining'], state)
      void client.invalidateQueries({ queryKey: ['node'] })
      void client.invalidateQueries({ queryKey: ['centre'] })
    },
    onError: () => client.invalidateQueries({ queryKey: ['joining'] }),
  })
  const state = joining.data
  return (
    <Part title={t(`${of}.title`)} {...((of !== 'join' || !state?.province) && { hint: t(`${of}.hint`) })}>
      {joining.isError && <ProblemNote error={joining.error} />}
      {ask.isError && <ProblemNote error={ask.error} />}
      {state !== undefined && (
        <>
          {state.clock !== null && <Note tone="wait">{pick(state.clock, language)}</Note>}
          {state.since_ms === null && state.why !== null && <Note tone="wait">{pick(state.why, language)}</Note>}
          {state.province !== '' && (
            <Note tone="plain" title={t(`${of}.joined`, { province: state.province })}>
              {t(`${of}.joinedHow`)}
            </Note>
          )}
          {state.province !== '' && state.can && state.since_ms === null && (
            <details>
              <summary>{t(`${of}.moved`)}</summary>
              <CodeForm
                about={t(`${of}.movedHow`)}
                busy={ask.isPending}
                submit={(code) => ask.mutate(() => api.join(code))}
              />
            </details>
          )}
          {state.since_ms !== null && state.offer !== '' && (
            <Offer state={state} busy={ask.isPending} ask={ask.mutate} />
          )}
          {state.since_ms !== null && state.offer === '' && (
            <Waiting
              state={state}
              written={ask.data?.on_stick !== undefined && ask.data.on_stick !== ''}
              busy={ask.isPending}
              ask={ask.mutate}
            />
          )}
          {state.province === '' &&
            state.since_ms === null &&
            (state.can ? (
              <CodeForm
                about={t(`${of}.about`)}
                first
                busy={ask.isPending}
                submit={(code) => ask.mutate(() => api.join(code))}
              />
            ) : (
              <Cannot />
            ))}
          <Connection joined={state.province !== ''} />
        </>
      )}
      {children}
    </Part>
  )
}

function Cannot() {
  const { t } = useWords(provinceJoinTexts)
  return (
    <Note tone="wait" title={t('join.cannot')}>
      {t('join.cannotLost')}
    </Note>
  )
}

type CodeProps = { about: string; first?: boolean; busy: boolean; submit: (code: string) => void }

function CodeForm({ about, first = false, busy, submit }: CodeProps) {
  const of = useLevel()
  const { t } = useWords(provinceJoinTexts)
  const [code, setCode] = useState('')
  return (
    <Card>
      <Form
        busy={busy}
        disabled={code.trim() === ''}
        submitLabel={t(`${of}.submit`)}
        busyLabel={t(`${of}.working`)}
        onSubmit={() => submit(code)}
      >
        <p>{about}</p>
        <LiteralInput
          label={t('join.code')}
          description={t('join.codeHint')}
          placeholder="vungxa.tinh.gov.vn/XXXX-XXXX-XXXX-XXXX-XXXX"
          name="code"
          value={code}
          onChange={(e) => setCode(e.currentTarget.value)}
          autoFocus={first}
        />
      </Form>
    </Card>
  )
}

type OfferProps = { state: Joining; busy: boolean; ask: (question: () => Promise<Joining>) => void }

/** A province has answered: nothing goes to it before somebody has read its name and agreed. */
function Offer({ state, busy, ask }: OfferProps) {
  const { t, language } = useWords(provinceJoinTexts)
  const api = useApi(provinceJoinCalls)
  return (
    <Card data-offer>
      {state.why !== null && <b role="status">{pick(state.why, language)}</b>}
      <div className={css.form}>
        <Button disabled={busy} onClick={() => ask(() => api.enterProvince(state.offer))}>
          {t('join.agree', { province: state.offer })}
        </Button>
        <Button variant="default" disabled={busy} onClick={() => ask(api.stopJoining)}>
          {t('join.decline')}
        </Button>
      </div>
    </Card>
  )
}

type WaitingProps = OfferProps & { written: boolean }

function Waiting({ state, written, busy, ask }: WaitingProps) {
  const of = useLevel()
  const { t, language } = useWords(provinceJoinTexts)
  const api = useApi(provinceJoinCalls)
  const [path, setPath] = useState('')
  const byStick = of === 'join'
  const sticks = useSticks(byStick).data?.sticks ?? []
  return (
    <Card data-joining title={t(`${of}.waiting`, { since: state.since_ms === null ? '' : showMoment(state.since_ms) })}>
      {state.why !== null && <p role="status">{pick(state.why, language)}</p>}
      {byStick && <b>{t('join.noLine')}</b>}
      {byStick && <p>{t('join.noLineHow')}</p>}
      <div className={css.form}>
        {byStick &&
          sticks.map(({ path, label }) => (
            <Button key={path} disabled={busy} onClick={() => ask(() => api.joinByStick(path))}>
              {t('join.stick', { place: label === '' ? path : label })}
            </Button>
          ))}
        {byStick && sticks.length === 0 && (
          <>
            <TextInput
              className={css.address}
              label={t('join.path')}
              name="path"
              value={path}
              onChange={(e) => setPath(e.currentTarget.value)}
            />
            <Button disabled={busy || path.trim() === ''} onClick={() => ask(() => api.joinByStick(path.trim()))}>
              {t('join.byPath')}
            </Button>
          </>
        )}
        <Button variant="default" disabled={busy} onClick={() => ask(api.stopJoining)}>
          {t('join.stop')}
        </Button>
      </div>
      {written && !busy && (
        <div role="status">
          <Note tone="plain">{t('join.written')}</Note>
        </div>
      )}
    </Card>
  )
}
