// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/app/FileChooser.h"

#include <QFileDialog>
#include <QGuiApplication>
#include <QWindow>

namespace dsmsg::monitor {

FileChooser::~FileChooser()
{
    delete dialog_;
}

void FileChooser::open()
{
    if (dialog_)
        return dialog_->raise();
    dialog_ = new QFileDialog;
    dialog_->setAttribute(Qt::WA_DeleteOnClose);
    dialog_->setWindowTitle(title_);
    dialog_->setNameFilters(nameFilters_);
    dialog_->setDefaultSuffix(defaultSuffix_);
    dialog_->setAcceptMode(saves_ ? QFileDialog::AcceptSave : QFileDialog::AcceptOpen);
    dialog_->setFileMode(saves_ ? QFileDialog::AnyFile : QFileDialog::ExistingFile);
    connect(dialog_, &QFileDialog::fileSelected, this, [this](const QString& file) {
        selectedFile_ = QUrl::fromLocalFile(file);
        Q_EMIT accepted();
    });
    dialog_->winId(); // creates the native window, so that it can stay above the main window
    dialog_->windowHandle()->setTransientParent(QGuiApplication::focusWindow());
    dialog_->open();
}

} // namespace dsmsg::monitor
