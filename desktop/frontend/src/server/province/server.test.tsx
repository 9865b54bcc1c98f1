import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { printedHtml } from '../../testkit/print'
import { draw, fakeApi } from '../../testkit/render'
import { WizardDraft } from '../../peers/joining/setup/draft'
import { ProvinceSetup } from '../../peers/joining/setup/ProvinceSetup'
import { Certify } from './Certify'
import type { ProvinceCommunes } from './calls'

const province: ProvinceCommunes = {
  name: 'Tỉnh Cao Bằng',
  address: '10.0.0.1',
  ports: [],
  key: 'here',
  open_ms: null,
  requests: 0,
  communes: [],
}

it('turns admission on with the passphrase', async () => {
  const setAdmission = vi.fn(() => Promise.resolve({ on: true }))
  await draw(<Certify province={province} waits={0} />, { api: fakeApi({ setAdmission }) })
  await userEvent.click(screen.getByRole('button', { name: 'Bật tự tiếp nhận' }))
  const dialog = within(await screen.findByRole('dialog'))
  await userEvent.type(dialog.getByLabelText('Câu mật khẩu của khóa tỉnh'), 'một câu dài{Enter}')
  await waitFor(() => expect(setAdmission).toHaveBeenCalledExactlyOnceWith({ on: true, passphrase: 'một câu dài' }))
})

it('answers the requests on a USB drive without the passphrase while admission is on', async () => {
  const certify = vi.fn(() => Promise.resolve({ certified: 1, answers: 1, problems: [] }))
  await draw(<Certify province={{ ...province, admits: true, requests: 1 }} waits={0} />, { api: fakeApi({ certify }) })
  expect(screen.queryByLabelText('Câu mật khẩu của khóa tỉnh')).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Chứng nhận' }))
  expect(await screen.findByText(/Đã ghi 1 câu trả lời lên USB/)).toBeDefined()
})

it('founds a province with one printed document, and asks for no passphrase', async () => {
  const values = { body: 'state', province: '04', name: 'Lò Thị Mẫu', password: 'một mật khẩu dài', step: 'sheet' }
  const foundProvince = vi.fn(() => new Promise<never>(() => undefined))
  const api = fakeApi({
    setupDraft: () => Promise.resolve(values),
    safeDocument: () => Promise.resolve({ html: '<p>két</p>', code: '123456' }),
    foundProvince,
  })
  await draw(
    <WizardDraft api={api} secret="s">
      <ProvinceSetup api={api} secret="s" onFounded={vi.fn()} />
    </WizardDraft>,
    { api },
  )
  await userEvent.click(await screen.findByRole('button', { name: 'In tài liệu' }))
  expect(printedHtml()).toBe('<p>két</p>')
  await userEvent.type(screen.getByLabelText('Mã khôi phục ở mục 1 của bản in'), '123 456')
  await userEvent.click(screen.getByRole('button', { name: 'Lập máy chủ tỉnh' }))
  expect(foundProvince).toHaveBeenCalledExactlyOnceWith('s', {
    province: '04',
    officer: { name: values.name, password: values.password },
    sheet: { code: '123456', typed: '123 456' },
    backups: '',
  })
})

it('says why a server that was put back admits nobody, although it has an admission key', async () => {
  const held = { vi: 'Máy chủ không tự tiếp nhận xã nào.', en: '' }
  await draw(<Certify province={{ ...province, admits: true, on_hold: held }} waits={1} />, { api: fakeApi() })
  expect(await screen.findByText(/không tự tiếp nhận xã nào/)).toBeTruthy()
  expect(screen.getByText(/thư mời của họ có thể đã được dùng/)).toBeTruthy()
  expect(screen.queryByText(/tham gia ngay bằng mã/)).toBeNull()
})
