using System.Text.RegularExpressions;
using Interview.Data.Deletions;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Questions;

/// <summary>Stores the images in learners' custom questions. Only the owner can see them.</summary>
public sealed partial class OwnPictures(IDbContextFactory<InterviewDb> contexts)
{
    /// <summary>The maximum total size of a learner's images, in megabytes.</summary>
    public const int MaxMegabytes = 20;

    private const int MaxBytes = MaxMegabytes * 1024 * 1024;

    private const string Folder = $"/pictures/{OwnQuestions.SubjectSlug}/";

    /// <summary>Returns a learner's image by file name, or null if it doesn't exist.</summary>
    /// <param name="user">The learner's ID, or null if no learner exists yet.</param>
    public async Task<byte[]?> Find(Guid? user, string name, CancellationToken cancel = default)
    {
        if (user is not { } learner)
        {
            return null;
        }

        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await QueryByOwner(db, learner)
            .Where(row => row.Name == name)
            .Select(row => row.Bytes)
            .FirstOrDefaultAsync(cancel);
    }

    /// <summary>Returns all of a learner's images, keyed by file name.</summary>
    /// <param name="user">The learner's ID, or null if no learner exists yet.</param>
    public async Task<IReadOnlyDictionary<string, byte[]>> ListForUser(Guid? user, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var rows = await QueryByOwner(db, user ?? Guid.Empty).ToListAsync(cancel);
        return rows.DistinctBy(row => row.Name, StringComparer.Ordinal)
            .ToDictionary(row => row.Name, row => row.Bytes, StringComparer.Ordinal);
    }

    /// <summary>Queries a learner's images.</summary>
    internal static IQueryable<OwnPictureRow> QueryByOwner(InterviewDb db, Guid learner) =>
        db.OwnPictures.Where(row => row.OwnerId == learner && row.OwnerKind == OwnerKind.Learner);

    /// <summary>
    /// Saves the images of new questions and deletes those that no question uses anymore. Returns false and changes
    /// nothing if they would exceed the limit in megabytes.
    /// </summary>
    /// <remarks>
    /// A deleted question's images are kept until questions are next added, so that it can be restored.
    /// </remarks>
    internal static async Task<bool> TrySave(
        InterviewDb db,
        Guid learner,
        IEnumerable<string> added,
        IReadOnlyDictionary<string, ReadOnlyMemory<byte>> pictures,
        DateTimeOffset now)
    {
        var usedNames = await ListUsedNames(db, learner, added);
        var storedPictures =
            await QueryByOwner(db, learner).Select(row => new { row.Id, row.Name, row.Bytes.Length }).ToListAsync();
        var newPictures = pictures.Where(picture => usedNames.Contains(picture.Key))
            .ExceptBy(storedPictures.Select(row => row.Name), picture => picture.Key, StringComparer.Ordinal)
            .ToList();
        var unusedIds = storedPictures.Where(row => !usedNames.Contains(row.Name)).Select(row => row.Id).ToList();
        var bytes = storedPictures.Where(row => !unusedIds.Contains(row.Id)).Sum(row => (long)row.Length)
            + newPictures.Sum(picture => (long)picture.Value.Length);
        if (bytes > MaxBytes)
        {
            return false;
        }

        if (unusedIds.Count > 0)
        {
            await QueryByOwner(db, learner).Where(row => unusedIds.Contains(row.Id)).ExecuteDeleteAsync();
            await DeletionLog.Add(db, DeletionKind.UnusedPictures, learner, now);
        }

        db.OwnPictures.AddRange(newPictures.Select(picture => new OwnPictureRow
        {
            Id = Guid.CreateVersion7(),
            OwnerKind = OwnerKind.Learner,
            OwnerId = learner,
            Name = picture.Key,
            Bytes = picture.Value.ToArray(),
        }));
        return true;
    }

    /// <summary>Deletes the images that none of a learner's questions use. Returns false if there are none.</summary>
    internal static async Task<bool> TryDeleteUnused(InterviewDb db, Guid learner)
    {
        var usedNames = await ListUsedNames(db, learner, added: []);
        var deleted = await QueryByOwner(db, learner).Where(row => !usedNames.Contains(row.Name)).ExecuteDeleteAsync();
        return deleted > 0;
    }

    private static async Task<HashSet<string>> ListUsedNames(InterviewDb db, Guid learner, IEnumerable<string> added)
    {
        var texts = await OwnQuestions.QueryByOwner(db, learner)
            .Select(row => row.Source)
            .Where(text => text.Contains(Folder))
            .ToListAsync();
        return texts.Concat(added).SelectMany(text => ImageReferenceRegex().Matches(text))
            .Select(picture => picture.Groups["name"].Value)
            .ToHashSet(StringComparer.Ordinal);
    }

    [GeneratedRegex(
        Folder + "(?<name>[A-Za-z0-9_.-]+)", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex ImageReferenceRegex();
}
