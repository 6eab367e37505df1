namespace Interview.Playback.Gallery;

internal static class GalleryPictures
{
    public static string? Find(string scenarioId) => scenarioId.Length == 0 ? "" : null;
}
