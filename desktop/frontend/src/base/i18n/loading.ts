// What is said when a part of the page can't be loaded, in both languages.
export const loadingVi = {
  failed: 'Chưa tải được một phần của trang.',
  offer: 'Có thể chương trình vừa được cập nhật, hoặc kết nối bị gián đoạn. Hãy tải lại trang để dùng phần này.',
  preparing: 'Đang chuẩn bị tải lại…',
  unreachable: 'Chương trình Vùng Xa chưa trả lời nên trang vẫn được giữ nguyên. Hãy thử lại sau ít phút.',
  typing: 'Nội dung vừa nhập có thể chưa được lưu. Hãy lưu xong rồi tải lại trang.',
  anyway: 'Bỏ nội dung đó và tải lại',
  later: 'Để sau',
}

export const loadingEn: typeof loadingVi = {
  failed: "A part of the page couldn't be loaded.",
  offer: 'The program may have been updated, or the connection interrupted. Reload the page to use this part.',
  preparing: 'Preparing to reload…',
  unreachable: "Vùng Xa doesn't answer, so the page stays as it is. Try again in a few minutes.",
  typing: 'What was typed may not be saved yet. Save it, and then reload the page.',
  anyway: 'Discard it and reload',
  later: 'Later',
}
