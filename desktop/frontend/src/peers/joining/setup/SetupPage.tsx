// The first start. A machine founds an office, joins one, or becomes a province's server.
import type { Api } from '../../../base/api/client'
import type { SignedIn } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { Entrance } from '../../../machine/accounts/signin/Entrance'
import css from '../../../machine/accounts/signin/signin.module.css'
import { useDraft, WizardDraft } from './draft'
import { JoinCode } from './JoinCode'
import { JoinForm } from './JoinForm'
import { OfficeSetup } from './OfficeSetup'
import { ProvinceSetup } from './ProvinceSetup'
import { setupTexts } from './texts'

type Props<Secret> = { api: Api; secret: Secret; onFounded: (signedIn: SignedIn) => void; onJoined: () => void }

/** The words of the way back to the first screen. */
const back = {
  enter: 'enter.found',
  foundProvince: 'foundProvince.back',
} as const

export function SetupPage({ secret, ...props }: Props<string | null>) {
  const { t } = useWords(setupTexts)
  if (secret === null)
    return (
      <Entrance title={t('setup.title')} topic="office/README" wide>
        <Note tone="wait">{t('setup.byLink')}</Note>
      </Entrance>
    )
  return (
    <WizardDraft api={props.api} secret={secret}>
      <Wizard secret={secret} {...props} />
    </WizardDraft>
  )
}

function Wizard({ api, secret, onFounded, onJoined }: Props<string>) {
  const { t } = useWords(setupTexts)
  const [way, setWay] = useDraft('way')
  const [step] = useDraft('step')
  const link = (to: string, words: string) =>
    step === '' && (
      <button type="button" className={css.other} onClick={() => setWay(to)}>
        {words}
      </button>
    )
  if (way === 'enter' || way === 'foundProvince')
    return (
      <Entrance title={t(`${way}.title`)} topic={way === 'enter' ? 'office/machines' : 'province/README'} wide>
        {way === 'enter' && <JoinForm api={api} secret={secret} onJoined={onJoined} />}
        {way === 'foundProvince' && <ProvinceSetup api={api} secret={secret} onFounded={onFounded} />}
        {link('', t(back[way]))}
      </Entrance>
    )
  return (
    <Entrance title={t('setup.title')} topic="office/README" wide>
      <div className={css.ways} data-both={step === '' ? '' : undefined}>
        <section className={css.form}>
          {step === '' && <h2>{t('setup.first')}</h2>}
          <OfficeSetup api={api} secret={secret} onFounded={onFounded} />
        </section>
        {step === '' && (
          <section className={css.form}>
            <h2>{t('setup.further')}</h2>
            <JoinCode api={api} secret={secret} onJoined={onJoined} />
            {link('enter', t('enter.choose'))}
          </section>
        )}
      </div>
      {link('foundProvince', t('foundProvince.choose'))}
    </Entrance>
  )
}
