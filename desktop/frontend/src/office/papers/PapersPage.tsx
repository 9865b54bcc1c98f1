// The three one-page papers of deploy/papers, to read and to print. They are in Vietnamese alone.
import { Button } from '@mantine/core'
import { useState } from 'react'
import officer from '../../../../../deploy/papers/can-bo.md?raw'
import helper from '../../../../../deploy/papers/nguoi-ho-tro.md?raw'
import province from '../../../../../deploy/papers/quan-tri-tinh.md?raw'
import { useWords } from '../../base/i18n'
import { Switch } from '../../feature/list/ViewBar'
import { Page } from '../../base/ui/Page'
import { OnPaper } from '../../base/ui/Paper'
import { parseBlocks } from '../../base/manual/blocks'
import { Markdown } from '../../base/manual/Markdown'
import css from './papers.module.css'
import { useSeat } from '../../base/api/seat'

const papers = { officer, helper, province }
type Reader = keyof typeof papers

export function PapersPage() {
  const { t } = useWords()
  const seat = useSeat()
  const [chosen, choose] = useState<Reader | null>(null)
  const reader = chosen ?? (seat === 'province' ? 'province' : 'officer')
  const paper = (
    <article lang="vi" className={css.paper}>
      <Markdown blocks={parseBlocks(papers[reader])} />
    </article>
  )
  const actions = (
    <>
      <Switch
        name={t('papers.for')}
        options={Object.keys(papers) as Reader[]}
        chosen={reader}
        words={(one) => t(`papers.${one}`)}
        choose={choose}
      />
      <Button onClick={() => window.print()}>{t('papers.print')}</Button>
    </>
  )
  return (
    <Page title={t('papers.title')} actions={actions} width="narrow">
      {paper}
      <OnPaper>{paper}</OnPaper>
    </Page>
  )
}
