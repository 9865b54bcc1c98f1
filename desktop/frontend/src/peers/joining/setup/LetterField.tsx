// The wizard's first question: the province's letter, typed or from a file. The province then says whose it is.
import { Button, FileButton, Select } from '@mantine/core'
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { LiteralInput } from '../../../base/ui/literal'
import type { Api } from '../../../base/api/client'
import { byFolded } from '../../../base/format/fold'
import { useWords } from '../../../base/i18n'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import css from '../../../machine/accounts/signin/signin.module.css'
import { useDraft } from './draft'
import { isWhole, lettersIn, type Letter } from './letterFile'
import { setupCalls } from './calls'
import { setupTexts } from './texts'

const pauseMs = 300

export function useLetter(api: Api, secret: string) {
  const [text, setText] = useDraft('letter')
  const [commune, setCommune] = useDraft('letterCommune')
  const letter = text.trim()
  const [settled] = useDebouncedValue(letter, pauseMs)
  const asked = useQuery({
    queryKey: ['setup-letter', letter, commune],
    queryFn: () => api.with(setupCalls).readLetter(secret, { letter, commune }),
    enabled: settled === letter && isWhole(letter),
    retry: false,
    staleTime: Infinity,
  })
  const set = (typed: string, named = '') => {
    setText(typed)
    setCommune(named)
  }
  const incomplete = letter !== '' && !isWhole(letter)
  return { text, letter, set, asked, incomplete, unusable: incomplete || asked.isError }
}

type Props = { state: ReturnType<typeof useLetter>; tried: boolean }

export function LetterField({ state, tried }: Props) {
  const { t } = useWords(setupTexts)
  const { text, set, asked, incomplete } = state
  const [inFile, setInFile] = useState<Letter[] | null>(null)
  const take = (one: Letter | undefined) => one !== undefined && set(one.letter, one.commune)
  const read = async (file: File | null) => {
    if (file === null) return
    const letters = await lettersIn(file)
    setInFile(letters)
    if (letters.length === 1) take(letters[0])
  }
  return (
    <>
      <LiteralInput
        label={t('setup.letter')}
        description={t('setup.letterHint')}
        placeholder="vungxa.tinh.gov.vn/XXXX-XXXX-XXXX-XXXX-XXXX"
        name="letter"
        value={text}
        onChange={(event) => set(event.currentTarget.value)}
        maxLength={400}
        error={tried && incomplete ? t('setup.letterShort') : undefined}
        autoFocus
      />
      {asked.isError && <ProblemNote error={asked.error} />}
      <p className={css.hint} role="status" hidden={!asked.isLoading && asked.data?.reached !== false}>
        {asked.isLoading ? t('setup.letterAsking') : asked.data?.reached === false && t('setup.letterLater')}
      </p>
      {asked.data?.reached !== true && (
        <FileButton onChange={(file) => void read(file)} accept=".html,.htm" inputProps={{ name: 'letter-file' }}>
          {(props) => (
            <Button {...props} className={css.other} variant="subtle" size="compact-sm">
              {t('setup.letterFile')}
            </Button>
          )}
        </FileButton>
      )}
      {inFile?.length === 0 && <p role="alert">{t('setup.letterNoFile')}</p>}
      {inFile !== null && inFile.length > 1 && (
        <Select
          label={t('setup.letterWhich')}
          searchable
          filter={byFolded}
          data={inFile.map(({ letter, name }) => ({ value: letter, label: name }))}
          onChange={(chosen) => take(inFile.find(({ letter }) => letter === chosen))}
        />
      )}
    </>
  )
}
