import { act, renderHook, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it } from 'vitest'
import { chosenLanguage, currentLanguage, setLanguage, startI18n, useWords } from '.'
import { draw } from '../../testkit/render'
import { addTexts, defineTexts, publishTexts } from './catalogue'

it("words the texts that arrive later in the centre's way too", async () => {
  await startI18n('vi')
  publishTexts({ atCentre: true })
  const late = defineTexts({
    offices: { ferry: 'Đò của xã', pier: 'Bến của xã' },
    ferries: { owner: 'Xã' },
    atCentre: { offices: { pier: 'Cảng' } },
  })
  addTexts('en', { offices: { ferry: 'Ferry of the commune' } })
  const { t } = renderHook(() => useWords(late)).result.current
  expect([t('offices.ferry'), t('offices.pier'), t('ferries.owner')]).toEqual(['Đò của tỉnh', 'Cảng', 'Xã'])
  expect(t('offices.ferry', { lng: 'en' })).toBe('Ferry of the province')
})

it('takes only the keys of the texts that it was given', async () => {
  await startI18n('vi')
  const first = defineTexts({ rafts: { title: 'Bè' } })
  const all = defineTexts({ rafts: { count_one: '{{count}} bè', count_other: '{{count}} bè' } }).including(first)
  const { t } = renderHook(() => useWords(all)).result.current
  expect([t('rafts.title'), t('rafts.count', { count: 2 })]).toEqual(['Bè', '2 bè'])
  // @ts-expect-error The key is in a file that this component may not have loaded.
  renderHook(() => useWords(first).t('rafts.count'))
  // @ts-expect-error The key isn't a shared one.
  renderHook(() => useWords().t('rafts.title'))
})

it('keeps what was typed when the language changes', async () => {
  const Field = () => <input aria-label={useWords().t('app.language')} />
  await draw(<Field />)
  await userEvent.type(screen.getByLabelText('Ngôn ngữ'), 'Lò')
  await act(() => setLanguage('en'))
  expect(screen.getByLabelText<HTMLInputElement>('Language').value).toBe('Lò')
})

it('follows the last choice, even if English arrives after it', async () => {
  await startI18n('vi')
  await Promise.all([setLanguage('en'), setLanguage('vi')])
  expect([currentLanguage(), chosenLanguage(), document.documentElement.lang]).toEqual(['vi', 'vi', 'vi'])
})
