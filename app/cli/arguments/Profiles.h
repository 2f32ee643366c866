// SPDX-License-Identifier: GPL-3.0-or-later
//
// The user's clusters, by name, so that a command needs neither addresses nor files:
//
//     default = "prod"
//
//     [prod]
//     nodes = ["https://n1.example:8000", "https://n2.example:8000"]
//     ca = "ca.pem"
//     token_file = "prod.token"
//
// in dsmsg/profiles.toml of the user's configuration directory.
#pragma once

#include <QStringList>

#include "core/base/Result.h"

namespace dsmsg::cli {

/// Fields that the profile does not set are empty.
struct Profile
{
    QString nodes; ///< as --node takes them
    QString ca, tokenFile;
};

/// Reads a profile. An empty `name` means the one that the file calls its default, or the one named
/// "default"; without either, or without a file, the profile is empty. An error names the file, the line and
/// what to write.
Result<Profile> readProfile(const QString& name);

/// The file of the profiles, for a command that changes it.
struct ProfileFile
{
    QString path;
    QString text{}; ///< empty if there is no file
    QStringList names{};
    bool hasDefault = false;
};
Result<ProfileFile> readProfileFile();

} // namespace dsmsg::cli
