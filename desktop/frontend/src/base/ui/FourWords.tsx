// Four words that two machines show, for people to compare.
import { Button } from '@mantine/core'
import { useWords } from '../i18n'
import css from './fourwords.module.css'

type Props = { ask: string; words: string[]; onAnswer: (same: boolean) => void; busy: boolean }

export function FourWords({ ask, words, onAnswer, busy }: Props) {
  const { t } = useWords()
  return (
    <div className={css.box} data-words={words.join(' ')}>
      <p>{ask}</p>
      <ol className={css.words} lang="vi">
        {words.map((word) => (
          <li key={word}>{word}</li>
        ))}
      </ol>
      <div className={css.buttons}>
        <Button onClick={() => onAnswer(true)} disabled={busy}>
          {t('addMachine.same')}
        </Button>
        <Button variant="default" onClick={() => onAnswer(false)} disabled={busy}>
          {t('addMachine.different')}
        </Button>
      </div>
    </div>
  )
}
