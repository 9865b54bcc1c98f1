// All that the province and its offices have asked each other. ?kind=backup&commune=CODE opens the form.
import { useState } from 'react'
import { useNode } from '../../base/api/queries'
import { folded } from '../../base/format/fold'
import { useWords } from '../../base/i18n'
import offices from '../monitor/offices.module.css'
import { useCommuneName } from '../../feature/network/useJoined'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { FilterInput } from '../../base/ui/FilterInput'
import { AskedPage } from './AskedPage'
import { AskRows } from './AskRows'
import css from './asks.module.css'
import { HelpRows } from './HelpRows'
import { NewAsk } from './NewAsk'
import { useProvinceAsks } from './queries'
import { kinds } from './words'
import { asksTexts } from './texts'

export function AsksPage() {
  const role = useNode().data?.role
  if (role === undefined) return <Reading />
  return role === 'province' ? <AskingPage /> : <AskedPage />
}

function AskingPage() {
  const { t } = useWords(asksTexts)
  const nameOf = useCommuneName()
  const { data, error } = useProvinceAsks()
  const [find, setFind] = useState('')
  if (data === undefined) return error === null ? <Reading /> : <ProblemNote error={error} />
  const address = new URLSearchParams(location.search)
  const fits = (...texts: string[]) => folded(texts.join(' ')).includes(folded(find.trim()))
  const asks = data.asks.filter((ask) =>
    fits(t(`asks.kind.${ask.kind}`), ask.text, ask.overdue ? t('asks.overdue') : ''),
  )
  const helps = data.helps.filter((help) => fits(nameOf(help.commune), help.text, help.answer))
  const actions = (
    <>
      <FilterInput label={t('asks.find')} value={find} onChange={setFind} />
      <NewAsk communes={address.getAll('commune')} first={kinds.find((kind) => kind === address.get('kind'))} />
    </>
  )
  return (
    <Page title={t('asks.title')} actions={actions} width="full">
      <div className={css.halves}>
        <Card flush title={t('asks.sent')}>
          {asks.length === 0 && <p className={offices.empty}>{t('asks.none')}</p>}
          <AskRows asks={asks} />
        </Card>
        <Card flush title={t('asks.help.fromOffices')}>
          {helps.length === 0 && <p className={offices.empty}>{t('asks.none')}</p>}
          <HelpRows helps={helps} />
        </Card>
      </div>
    </Page>
  )
}
