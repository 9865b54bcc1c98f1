// The steps in a release's heading, and their dialogs.
import { Button, Radio, Stack } from '@mantine/core'
import { useState } from 'react'
import { byFolded } from '../../base/format/fold'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { FormDialog } from '../../base/ui/Form'
import { ManyChoices } from '../../base/ui/ManyChoices'
import { MoreMenu, type Action } from '../../base/ui/MoreMenu'
import { navigate } from '../../base/ui/router'
import type { ReleaseCommune, ReleaseProgress, Rollout } from './calls'
import { useOrder } from './queries'
import { unserved } from './release'
import { releaseAddress } from './releaseAddress'
import { Story } from './Story'
import { roadmapTexts } from './texts'
import { onwardKey, titleOf } from './words'

type Step = 'pause' | 'resume' | 'onward'

const stepKey = (step: Step, seen: Rollout) => (step === 'onward' ? onwardKey(seen) : step)

export function ReleaseActions({ page }: { page: ReleaseProgress }) {
  const { t } = useWords(roadmapTexts)
  const [dialog, setDialog] = useState<'offer' | 'withdraw' | 'story' | { step: Step; seen: Rollout } | null>(null)
  const close = () => setDialog(null)
  const { rollout, version } = page
  const inWaves = page.in_waves === version
  const steps: Step[] = !inWaves ? [] : rollout?.state === 'going' ? ['pause', 'onward'] : ['resume']
  const offer = unserved(page).length > 0 && { label: t('release.offer'), run: () => setDialog('offer') }
  const actions: (Action | false | undefined)[] = [
    ...steps.map(
      (step) =>
        rollout && { label: t(`roadmap.${stepKey(step, rollout)}`), run: () => setDialog({ step, seen: rollout }) },
    ),
    inWaves && offer && { ...offer, label: t('release.offerOutside') },
    rollout && { label: t('roadmap.story'), run: () => setDialog('story') },
    ...page.releases.map(
      (other) =>
        other.version !== version && {
          label: t('release.see', { version: other.version }),
          run: () => navigate(releaseAddress(other.version)),
        },
    ),
  ]
  return (
    <>
      {(inWaves || page.communes.some(({ offered }) => offered)) && (
        <Button variant="default" onClick={() => setDialog('withdraw')}>
          {t('release.withdraw')}
        </Button>
      )}
      <MoreMenu actions={actions.filter((action) => typeof action === 'object')} />
      {!inWaves && offer && <Button onClick={offer.run}>{offer.label}</Button>}
      {dialog === 'offer' && <OfferDialog page={page} close={close} />}
      {dialog === 'withdraw' && <WithdrawDialog page={page} close={close} />}
      {dialog === 'story' && rollout && (
        <Dialog title={`${t('roadmap.story')} · ${titleOf(rollout, t)}`} size="lg" onClose={close}>
          <Story page={page} r={rollout} />
        </Dialog>
      )}
      {typeof dialog === 'object' && dialog && <StepDialog {...dialog} close={close} />}
    </>
  )
}

type Props = { page: ReleaseProgress; close: () => void }

function OfferDialog({ page, close }: Props) {
  const { t } = useWords(roadmapTexts)
  const order = useOrder()
  // What she saw on opening it is what she sends, whatever a colleague does meanwhile.
  const [{ communes, mayWave }] = useState({ communes: unserved(page), mayWave: page.in_waves === '' })
  const [how, setHow] = useState<'release' | 'offer'>(mayWave ? 'release' : 'offer')
  const [chosen, setChosen] = useState<string[]>([])
  const codes = chosen.length > 0 ? chosen : communes.map(({ code }) => code)
  return (
    <FormDialog
      title={t('release.offerTitle', { version: page.version })}
      onClose={close}
      mutation={order}
      submitLabel={how === 'release' ? t('roadmap.begin') : t('release.sendTo', { n: codes.length })}
      onSubmit={() => order.mutate({ do: how, version: page.version, communes: codes }, { onSuccess: close })}
    >
      {mayWave && (
        <Radio.Group label={t('release.how')} value={how} onChange={(to) => setHow(to === 'offer' ? to : 'release')}>
          <Stack gap={8} mt={4}>
            <Radio value="release" label={t('release.inWaves')} description={t('release.inWavesHint')} />
            <Radio value="offer" label={t('release.atOnce')} description={t('release.atOnceHint')} />
          </Stack>
        </Radio.Group>
      )}
      <SomeCommunes communes={communes} chosen={chosen} choose={setChosen} />
      <p>{t('release.installs')}</p>
    </FormDialog>
  )
}

function WithdrawDialog({ page, close }: Props) {
  const { t } = useWords(roadmapTexts)
  const order = useOrder()
  const [chosen, setChosen] = useState<string[]>([])
  const offered = page.communes.filter((commune) => commune.offered)
  return (
    <FormDialog
      title={t('release.withdrawTitle', { version: page.version })}
      onClose={close}
      mutation={order}
      submitLabel={t('release.withdrawNow')}
      submitProps={{ color: 'red' }}
      onSubmit={() => order.mutate({ do: 'withdraw', version: page.version, communes: chosen }, { onSuccess: close })}
    >
      <p>{t('release.withdrawAsk')}</p>
      {/* Resuming the waves would offer it again to a commune from which it was withdrawn. */}
      {page.in_waves !== page.version && <SomeCommunes communes={offered} chosen={chosen} choose={setChosen} />}
    </FormDialog>
  )
}

function StepDialog({ step, seen, close }: { step: Step; seen: Rollout; close: () => void }) {
  const { t } = useWords(roadmapTexts)
  const order = useOrder()
  return (
    <FormDialog
      title={t('roadmap.kind.release', { title: seen.title })}
      onClose={close}
      mutation={order}
      submitLabel={t(`roadmap.${stepKey(step, seen)}`)}
      submitProps={{ 'data-autofocus': true }}
      onSubmit={() => order.mutate({ do: step, rollout: seen.id, wave: seen.open }, { onSuccess: close })}
    >
      <p>
        {step === 'onward'
          ? t(`roadmap.${onwardKey(seen)}Ask`, { n: seen.open, next: seen.open + 1 })
          : t(`release.${step}Ask`)}
      </p>
    </FormDialog>
  )
}

type SomeProps = { communes: ReleaseCommune[]; chosen: string[]; choose: (codes: string[]) => void }

/** Choosing none stands for all of them. */
function SomeCommunes({ communes, chosen, choose }: SomeProps) {
  const { t } = useWords(roadmapTexts)
  const [only] = communes
  if (only && communes.length === 1) return <b>{only.name}</b>
  return (
    <ManyChoices
      openOnFocus={false}
      label={t('release.which')}
      placeholder={chosen.length === 0 ? t('release.allOf', { n: communes.length }) : ''}
      data={communes.map(({ code, name }) => ({ value: code, label: name }))}
      filter={byFolded}
      value={chosen}
      onChange={choose}
    />
  )
}
