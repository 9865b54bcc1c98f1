// The three one-page papers of deploy/papers, to read and to print. They are in Vietnamese alone.
import { Button } from '@mantine/core'
import { useState } from 'react'
import officer from '../../../../deploy/papers/can-bo.md?raw'
import helper from '../../../../deploy/papers/nguoi-ho-tro.md?raw'
import province from '../../../../deploy/papers/quan-tri-tinh.md?raw'
import { useSeat } from '../app/menu'
import { useWords } from '../i18n'
import { Heading } from '../ui/Heading'
import { OnPaper } from '../ui/Paper'
import { Marked } from './Marked'
import css from './papers.module.css'

const papers = { officer, helper, province }
type Reader = keyof typeof papers

export function PapersPage() {
  const { t } = useWords()
  const seat = useSeat()
  const [chosen, choose] = useState<Reader | null>(null)
  const reader = chosen ?? (seat === 'province' ? 'province' : 'officer')
  const paper = (
    <article lang="vi" className={css.paper}>
      <Marked text={papers[reader]} />
    </article>
  )
  return (
    <div className={css.page}>
      <Heading document={t('papers.title')}>{t('papers.title')}</Heading>
      <div className={css.bar}>
        <div role="group" aria-label={t('papers.for')} className={css.readers}>
          {(Object.keys(papers) as Reader[]).map((one) => (
            <Button
              key={one}
              variant={one === reader ? 'light' : 'default'}
              aria-pressed={one === reader}
              onClick={() => choose(one)}
            >
              {t(`papers.${one}`)}
            </Button>
          ))}
        </div>
        <Button onClick={() => window.print()}>{t('papers.print')}</Button>
      </div>
      {paper}
      <OnPaper>{paper}</OnPaper>
    </div>
  )
}
