// The first start. A machine founds an office, joins one, or becomes a province's server.
import type { Api } from '../../base/api/client'
import type { SignedIn } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { Entrance } from '../../machine/signin/Entrance'
import css from '../../machine/signin/signin.module.css'
import { useDraft, WizardDraft } from './draft'
import { JoinForm } from './JoinForm'
import { OfficeSetup } from './OfficeSetup'
import { ProvinceSetup } from './ProvinceSetup'

type Props<Secret> = { api: Api; secret: Secret; onFounded: (signedIn: SignedIn) => void; onJoined: () => void }

/** What else can be begun here. */
const others = {
  setup: [
    { to: 'enter', words: 'enter.choose' },
    { to: 'foundProvince', words: 'foundProvince.choose' },
  ],
  enter: [{ to: 'setup', words: 'enter.found' }],
  foundProvince: [{ to: 'setup', words: 'foundProvince.back' }],
} as const

export function SetupPage({ secret, ...props }: Props<string | null>) {
  const { t } = useWords()
  if (secret === null)
    return (
      <Entrance title={t('setup.title')} wide>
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
  const { t } = useWords()
  const [way, setWay] = useDraft('way')
  const [step] = useDraft('step')
  const what = way === 'enter' || way === 'foundProvince' ? way : 'setup'
  return (
    <Entrance title={t(`${what}.title`)} wide>
      {what === 'enter' && <JoinForm api={api} secret={secret} onJoined={onJoined} />}
      {what === 'foundProvince' && <ProvinceSetup api={api} secret={secret} onFounded={onFounded} />}
      {what === 'setup' && <OfficeSetup api={api} secret={secret} onFounded={onFounded} />}
      {step === '' &&
        others[what].map((other) => (
          <button key={other.to} type="button" className={css.other} onClick={() => setWay(other.to)}>
            {t(other.words)}
          </button>
        ))}
    </Entrance>
  )
}
