import { defineTexts } from '../../base/i18n/catalogue'

export const outgoingTexts = defineTexts({
  outgoing: {
    draft: 'Soạn văn bản đi',
    signer: 'Người ký',
    otherSigner: 'Người khác…',
    signerNeeded: 'Hãy ghi người ký trước khi trình',
    signsForNeeded: 'Hãy ghi ký cho tập thể hoặc chức vụ nào',
    byKind: 'Theo loại văn bản',
    documents: 'Văn bản',
    waits: {
      incoming: 'Văn bản đến',
      outgoing: 'Văn bản đi',
      signed: 'đã ký, chưa ban hành',
      returned: 'bị trả lại',
      draft: 'đang soạn',
      more: 'và {{n}} văn bản nữa',
    },
    addName: 'Thêm…',
    more: 'Đơn vị soạn, ký hiệu, hạn chế người xem',
    text: 'Nội dung',
    textHint: 'Văn bản dài: mở trong Word, viết xong thả tệp vào trang này',
    empty: 'Văn bản chưa có nội dung, cũng chưa có tệp kèm theo.',
    openInWord: 'Mở trong Word',
    stage: { draft: 'Soạn', sign: 'Lãnh đạo ký', issue: 'Cấp số, ban hành' },
    signedBy: '{{who}} đã ký',
    noNumber: 'Chưa có số và ngày.',
    issued: 'Số {{number}}, ngày {{day}}.',
    withdrawn: 'Đã thu hồi: {{why}}',
    restricted: 'Việc gốc hạn chế người xem, nên văn bản này cũng vậy: chỉ bạn và lãnh đạo xem được.',
    hasFiles: 'Văn bản này có tệp kèm theo. Trang dưới đây dựng từ các ô của sổ, không có phần đã sửa trong Word.',
  },
})
