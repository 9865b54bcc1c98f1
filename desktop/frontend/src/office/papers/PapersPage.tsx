// The three one-page papers of deploy/guides, to read and to print. They are in Vietnamese alone.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useSchema } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { Tabs } from '../../base/ui/Tabs'
import { Page } from '../../base/ui/Page'
import { OnPaper } from '../../base/ui/Paper'
import { usePages } from '../../base/manual/Manual'
import css from './papers.module.css'
import { useSeat } from '../../base/api/seat'
import { forPack } from './forPack'
import { papersTexts } from './texts'

const papers = { officer: 'can-bo', helper: 'nguoi-ho-tro', province: 'quan-tri-tinh' }
type Reader = keyof typeof papers

export function PapersPage() {
  const { t } = useWords(papersTexts)
  const seat = useSeat()
  const [chosen, choose] = useState<Reader | null>(null)
  const reader = chosen ?? (seat === 'province' ? 'province' : 'officer')
  const query = usePages()
  const pack = useSchema().data?.pack
  const actions = (
    <>
      <Tabs
        name={t('papers.for')}
        options={Object.keys(papers) as Reader[]}
        chosen={reader}
        words={(one) => t(`papers.${one}`)}
        choose={choose}
      />
      <Button disabled={query.data === undefined} onClick={() => window.print()}>
        {t('papers.print')}
      </Button>
    </>
  )
  return (
    <Page title={t('papers.title')} actions={actions} width="narrow" query={query}>
      {({ Markdown, textOf }) => {
        if (pack === undefined) return null
        const paper = (
          <article lang="vi" className={css.paper} data-sheet>
            <Markdown text={forPack(textOf(`/deploy/guides/${papers[reader]}.md`), pack)} />
          </article>
        )
        return (
          <>
            {paper}
            <OnPaper>{paper}</OnPaper>
          </>
        )
      }}
    </Page>
  )
}
