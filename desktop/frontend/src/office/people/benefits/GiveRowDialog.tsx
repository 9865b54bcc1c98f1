// Gives a list's row that matches nobody to a resident, or to her household.
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import { accentsFirst } from '../../../base/format/fold'
import { useWords } from '../../../base/i18n'
import { Finder } from '../../../base/ui/Finder'
import { FormDialog } from '../../../base/ui/Form'
import { About } from './DecisionDialogs'
import { aboutRow, useDecide } from './findings'
import { describe } from '../residents/residents'
import { type ResidentCard, residentsCalls } from '../residents/calls'
import type { Finding } from './calls'
import { duplicatesTexts } from '../duplicates/texts'
import { residentsTexts } from '../residents/texts'
import { benefitsTexts } from './texts'

export function GiveRowDialog({ finding, onClose }: { finding: Finding; onClose: () => void }) {
  const { t } = useWords(benefitsTexts, duplicatesTexts, residentsTexts)
  const api = useApi(residentsCalls)
  const decide = useDecide()
  const [text, setText] = useState('')
  const [chosen, setChosen] = useState<ResidentCard | null>(null)
  const [tried, setTried] = useState(false)
  const isPayment = finding.review === undefined
  const save = () => {
    setTried(true)
    if (chosen !== null)
      decide.mutate(aboutRow(finding, { action: 'same', resident: chosen.id }), { onSuccess: onClose })
  }
  return (
    <FormDialog
      title={t(isPayment ? 'benefits.choosePerson' : 'benefits.chooseHousehold')}
      errorTitle={t('problem.notSaved')}
      onClose={onClose}
      mutation={decide}
      onSubmit={save}
    >
      <About finding={finding} />
      <Finder<ResidentCard>
        data-autofocus
        label={t(isPayment ? 'benefits.findPerson' : 'benefits.findMember')}
        description={t('benefits.findHint')}
        error={tried && chosen === null && t('benefits.noneChosen')}
        name="resident"
        text={text}
        onText={(typed) => {
          setText(typed)
          setChosen(null)
        }}
        scope="residents, living or not"
        find={async (words, signal) =>
          accentsFirst((await api.findResidents(words, signal, true)).residents, words, ({ name }) => name)
        }
        keyOf={({ id }) => id}
        show={(resident) => (
          <>
            {resident.name} <small>{describe(resident, t)}</small>
          </>
        )}
        nothing={t('duplicates.nobody')}
        onPick={(resident) => {
          setText(resident.name)
          setChosen(resident)
        }}
      />
      <p role="status">{chosen !== null && `${chosen.name} · ${describe(chosen, t)}`}</p>
    </FormDialog>
  )
}
